import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.SnapshotInfo;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * Starts a real ZooKeeper from folders, for crates/zookeeper-files/examples/advice.rs. Each line of input is a verb and folders,
 * separated by tabs. Each line of output is JSON, and null if the server does not start.
 */
public final class Loader {
  private static final String HOST = "127.0.0.1";
  private static final long PATIENCE_MILLISECONDS = 60_000;

  private Loader() {}

  public static void main(String[] args) throws Exception {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = Arrays.asList(line.split("\t"));
      System.setProperty(FileTxnSnapLog.ZOOKEEPER_SNAPSHOT_TRUST_EMPTY, "" + words.get(0).equals("trust"));
      Object answer = words.get(0).equals("rejoin") ? rejoin(words.subList(1, words.size())) : load(words.get(1));
      System.out.println(new ObjectMapper().writeValueAsString(answer));
    }
    System.exit(0);
  }

  /** Returns the zxid, the snapshot's zxid, the applied transactions and the tree. It opens no socket. */
  private static List<Object> load(String folder) throws Exception {
    FileTxnSnapLog files = new FileTxnSnapLog(new File(folder), new File(folder));
    ZKDatabase database = new ZKDatabase(files);
    QuorumPeer peer = new QuorumPeer();
    peer.setTxnFactory(files);
    peer.setZKDatabase(database);
    Method load = QuorumPeer.class.getDeclaredMethod("loadDataBase");
    load.setAccessible(true);
    try {
      load.invoke(peer);
    } catch (InvocationTargetException refusal) {
      return null;
    }
    SnapshotInfo snapshot = files.getLastSnapshotInfo();
    List<Long> applied = database.getCommittedLog().stream().map(proposal -> proposal.packet.getZxid()).toList();
    long zxid = database.getDataTreeLastProcessedZxid();
    return List.of(zxid, snapshot == null ? 0 : snapshot.zxid, applied, tree(database.getDataTree()));
  }

  private static Map<String, String> tree(DataTree tree) {
    Map<String, String> rows = new TreeMap<>();
    for (List<String> paths = new ArrayList<>(List.of("/")); !paths.isEmpty(); ) {
      String path = paths.remove(paths.size() - 1);
      DataNode node = tree.getNode(path);
      CRC32 crc = new CRC32();
      crc.update(node.getData() == null ? new byte[0] : node.getData());
      rows.put(path, crc.getValue() + " " + node.stat.getVersion() + " " + node.stat.getMzxid());
      node.getChildren().forEach(child -> paths.add((path.equals("/") ? "" : path) + "/" + child));
    }
    return rows;
  }

  /** Starts the last server only when the others serve, and returns its tree. */
  private static Map<String, String> rejoin(List<String> folders) throws Exception {
    Properties members = new Properties();
    List<ServerSocket> ports = new ArrayList<>();
    for (int id = 1; id <= folders.size(); id++) {
      members.put("server." + id, HOST + ":" + freePort(ports) + ":" + freePort(ports));
    }
    for (ServerSocket port : ports) {
      port.close();
    }
    List<Member> started = new ArrayList<>();
    try {
      for (String folder : folders) {
        if (started.size() == folders.size() - 1 && !serve(started)) {
          return null;
        }
        started.add(new Member(folder, started.size() + 1, members));
      }
      return serve(started) ? tree(started.get(started.size() - 1).server().getZKDatabase().getDataTree()) : null;
    } finally {
      started.parallelStream().forEach(Member::stop);
    }
  }

  private static int freePort(List<ServerSocket> held) throws Exception {
    held.add(new ServerSocket(0, 1, InetAddress.getByName(HOST)));
    return held.get(held.size() - 1).getLocalPort();
  }

  private static boolean serve(List<Member> members) throws InterruptedException {
    for (long end = System.currentTimeMillis() + PATIENCE_MILLISECONDS; System.currentTimeMillis() < end; ) {
      if (members.stream().map(Member::server).allMatch(server -> server != null && server.isRunning())) {
        return true;
      }
      Thread.sleep(10);
    }
    return false;
  }

  /** A server in its thread. */
  private static final class Member extends QuorumPeerMain {
    private final Thread thread;

    Member(String folder, int id, Properties members) throws Exception {
      Files.writeString(Path.of(folder, "myid"), "" + id);
      Properties settings = new Properties();
      settings.putAll(members);
      settings.putAll(Map.of("tickTime", "500", "initLimit", "40", "syncLimit", "40", "dataDir", folder));
      QuorumPeerConfig config = new QuorumPeerConfig();
      config.parseProperties(settings);
      thread =
          new Thread(
              () -> {
                try {
                  runFromConfig(config);
                } catch (Exception error) {
                  throw new IllegalStateException(error);
                }
              });
      thread.setDaemon(true);
      thread.start();
    }

    ZooKeeperServer server() {
      return quorumPeer == null ? null : quorumPeer.getActiveServer();
    }

    void stop() {
      try {
        close();
        thread.join(PATIENCE_MILLISECONDS);
      } catch (InterruptedException error) {
        throw new IllegalStateException(error);
      }
    }
  }
}
