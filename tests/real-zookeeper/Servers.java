import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * Runs an ensemble of real servers for crates/zookeeper-files/examples/advice.rs. The argument is a loopback address.
 * Each line of input is a verb and its arguments, separated by tabs. Each line of output is JSON.
 */
public final class Servers {
  private static final long PATIENCE_MILLISECONDS = 60_000;
  private static final int MAX_MEMBERS = 5;
  private static final List<String> ADDRESSES = new ArrayList<>();
  private static final List<String> CLIENT_PORTS = new ArrayList<>();
  private static final List<Member> RUNNING = new ArrayList<>();
  private static String host;
  /** The number of servers in zoo.cfg. Of four, the last is an observer. */
  private static int members;

  private Servers() {}

  public static void main(String[] args) throws Exception {
    ServiceUtils.setSystemExitProcedure(ServiceUtils.LOG_ONLY);
    host = args[0];
    choosePorts();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    ObjectMapper json = new ObjectMapper();
    try {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        System.out.println(json.writeValueAsString(answer(line.split("\t"))));
      }
    } catch (Exception error) {
      error.printStackTrace();
    }
    System.exit(0);
  }

  private static Object answer(String[] words) throws Exception {
    return switch (words[0]) {
      case "members" -> members = Integer.parseInt(words[1]);
      case "alone" -> runAlone(new File(words[1]), Integer.parseInt(words[2]));
      case "load" -> load(new File(words[1]));
      case "start" -> RUNNING.add(new Member(new File(words[1])));
      case "write" -> write(RUNNING.get(0).id, words[1], Integer.parseInt(words[2]));
      case "trees" -> allServe() ? RUNNING.stream().map(Member::tree).toList() : null;
      case "stop" -> stop();
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  private static void choosePorts() throws Exception {
    List<ServerSocket> held = new ArrayList<>();
    for (int id = 1; id <= MAX_MEMBERS; id++) {
      ADDRESSES.add(host + ":" + freePort(held) + ":" + freePort(held));
      CLIENT_PORTS.add("" + freePort(held));
    }
    for (ServerSocket port : held) {
      port.close();
    }
  }

  private static int freePort(List<ServerSocket> held) throws Exception {
    held.add(new ServerSocket(0, 1, InetAddress.getByName(host)));
    return held.get(held.size() - 1).getLocalPort();
  }

  private static File logFolder(File folder) {
    return new File(folder, "datalog").exists() ? new File(folder, "datalog") : folder;
  }

  /** Returns the zxid at which a server would start, or null. It opens no socket. */
  private static Long load(File folder) throws Exception {
    FileTxnSnapLog files = new FileTxnSnapLog(logFolder(folder), folder);
    QuorumPeer peer = new QuorumPeer();
    peer.setTxnFactory(files);
    ZKDatabase database = new ZKDatabase(files);
    peer.setZKDatabase(database);
    Method load = QuorumPeer.class.getDeclaredMethod("loadDataBase");
    load.setAccessible(true);
    try {
      load.invoke(peer);
      return database.getDataTreeLastProcessedZxid();
    } catch (InvocationTargetException refusal) {
      return null;
    } finally {
      files.close();
    }
  }

  /** Lets a client write to a standalone server. */
  private static boolean runAlone(File folder, int writes) throws Exception {
    ZooKeeperServer server = new ZooKeeperServer(folder, folder, 3000);
    InetSocketAddress address = new InetSocketAddress(host, Integer.parseInt(CLIENT_PORTS.get(0)));
    ServerCnxnFactory connections = ServerCnxnFactory.createFactory(address, 10);
    connections.startup(server);
    try {
      return write(1, "/alone", writes);
    } finally {
      connections.shutdown();
      server.getTxnLogFactory().close();
    }
  }

  private static boolean observes(int id) {
    return members == 4 && id == 4;
  }

  /** Creates groups of znodes below a path, and changes, protects and deletes some. No path is created twice. */
  private static boolean write(int id, String top, int count) throws Exception {
    ZooKeeper client = new ZooKeeper(host + ":" + CLIENT_PORTS.get(id - 1), 30_000, event -> {});
    try {
      for (int index = 0; index < count; index++) {
        String group = top + index / 12;
        byte[] data = ("value-" + index).getBytes(StandardCharsets.UTF_8);
        switch (index % 12) {
          case 0 -> client.create(group, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
          case 5, 9 -> client.setData(group + "/n" + (index - 3), data, -1);
          case 2, 8 -> client.create(group + "/n" + index, data, acl(group + index), CreateMode.PERSISTENT);
          case 11 -> client.setACL(group + "/n" + (index - 1), acl(group + index), -1);
          case 7 -> client.delete(group + "/n" + (index - 4), -1);
          default -> client.create(group + "/n" + index, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
      }
      client.exists("/", false);
    } finally {
      client.close();
    }
    // The followers need a moment to log the end of the session.
    Thread.sleep(200);
    return true;
  }

  /** Returns an ACL of its own for each user. It lets this machine's clients go on. */
  private static List<ACL> acl(String user) {
    ACL own = new ACL(ZooDefs.Perms.READ, new Id("digest", user + ":x"));
    return new ArrayList<>(List.of(own, new ACL(ZooDefs.Perms.ALL, new Id("ip", "127.0.0.0/8"))));
  }

  private static boolean allServe() throws InterruptedException {
    for (long end = System.currentTimeMillis() + PATIENCE_MILLISECONDS; System.currentTimeMillis() < end; ) {
      if (RUNNING.stream().map(Member::server).allMatch(server -> server != null && server.isRunning())) {
        return true;
      }
      Thread.sleep(20);
    }
    return false;
  }

  private static boolean stop() throws InterruptedException {
    List<Thread> closing = RUNNING.stream().map(member -> new Thread(member::close)).toList();
    closing.forEach(Thread::start);
    for (Thread thread : closing) {
      thread.join(PATIENCE_MILLISECONDS);
    }
    for (Member member : RUNNING) {
      member.thread.join(PATIENCE_MILLISECONDS);
    }
    RUNNING.clear();
    return true;
  }

  /** A server in its thread. */
  private static final class Member extends QuorumPeerMain {
    private final Thread thread;
    private final int id;

    Member(File folder) throws Exception {
      id = Integer.parseInt(Files.readString(Path.of(folder.getPath(), "myid")));
      Properties settings = new Properties();
      for (int other = 1; other <= members; other++) {
        settings.put("server." + other, ADDRESSES.get(other - 1) + (observes(other) ? ":observer" : ""));
      }
      settings.putAll(Map.of("tickTime", "200", "initLimit", "50", "syncLimit", "50", "maxSessionTimeout", "60000"));
      settings.putAll(Map.of("dataDir", folder.getPath(), "dataLogDir", logFolder(folder).getPath()));
      settings.putAll(Map.of("clientPortAddress", host, "clientPort", CLIENT_PORTS.get(id - 1)));
      settings.put("peerType", observes(id) ? "observer" : "participant");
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

    Map<String, Row> tree() {
      DataTree tree = server().getZKDatabase().getDataTree();
      Map<String, Row> rows = new TreeMap<>();
      for (List<String> paths = new ArrayList<>(List.of("/")); !paths.isEmpty(); ) {
        String path = paths.remove(paths.size() - 1);
        DataNode node = tree.getNode(path);
        rows.put(path, Row.of(tree, node));
        node.getChildren().forEach(child -> paths.add((path.equals("/") ? "" : path) + "/" + child));
      }
      return rows;
    }
  }

  /** All that a server stores of a znode. `data` is a CRC-32, or null. */
  private record Row(
      Long data, String acl, long czxid, long mzxid, long pzxid, long ctime, long mtime, int version, int cversion,
      int aversion, long owner) {
    static Row of(DataTree tree, DataNode node) {
      StatPersisted stat = node.stat;
      return new Row(
          crc(node.getData()), acl(tree, node), stat.getCzxid(), stat.getMzxid(), stat.getPzxid(), stat.getCtime(),
          stat.getMtime(), stat.getVersion(), stat.getCversion(), stat.getAversion(), stat.getEphemeralOwner());
    }

    private static Long crc(byte[] data) {
      if (data == null) {
        return null;
      }
      CRC32 crc = new CRC32();
      crc.update(data);
      return crc.getValue();
    }

    private static String acl(DataTree tree, DataNode node) {
      try {
        return String.join(",", tree.getACL(node).stream().map(Row::text).toList());
      } catch (RuntimeException missing) {
        return "missing";
      }
    }

    private static String text(ACL entry) {
      return entry.getId().getScheme() + ":" + entry.getId().getId() + ":" + ZKUtil.getPermString(entry.getPerms());
    }
  }
}
