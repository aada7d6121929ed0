import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Runs a real ZooKeeper ensemble on loopback, kills the servers of one site after another, and tries to write. The
 * arguments are a folder and the number of servers in each site. For each site, it prints whether a write succeeded.
 */
public final class Outages {
  private static final String HOST = "127.0.0.1";
  private static final long START_MILLISECONDS = 120_000;
  /** Thirty times the ensemble's tickTime. An election takes about one. */
  private static final long PATIENCE_MILLISECONDS = 30_000;

  private final Path folder;
  /** For each server, the ports for followers, elections and clients. */
  private final int[][] ports;
  private final Process[] servers;

  private Outages(Path folder, int count) throws IOException {
    this.folder = folder;
    servers = new Process[count];
    ports = new int[count][3];
    List<ServerSocket> held = new ArrayList<>();
    for (int[] own : ports) {
      for (int index = 0; index < own.length; index++) {
        held.add(new ServerSocket(0, 1, InetAddress.getByName(HOST)));
        own[index] = held.get(held.size() - 1).getLocalPort();
      }
    }
    for (ServerSocket socket : held) {
      socket.close();
    }
  }

  public static void main(String[] args) throws Exception {
    int[] sizes = IntStream.range(1, args.length).map(index -> Integer.parseInt(args[index])).toArray();
    Outages ensemble = new Outages(Path.of(args[0]), IntStream.of(sizes).sum());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> ensemble.kill(0, ensemble.servers.length)));
    int first = 0;
    for (int size : sizes) {
      ensemble.startAll();
      ensemble.kill(first, first + size);
      int[] left = IntStream.range(0, ensemble.servers.length).filter(it -> ensemble.servers[it] != null).toArray();
      System.out.println(ensemble.canWrite(left, PATIENCE_MILLISECONDS));
      first += size;
    }
    System.exit(0);
  }

  /** Starts the servers that are down, and waits until each of them serves a write. */
  private void startAll() throws Exception {
    for (int index = 0; index < servers.length; index++) {
      if (servers[index] == null) {
        servers[index] = start(index);
      }
    }
    for (int index = 0; index < servers.length; index++) {
      if (!canWrite(new int[] {index}, START_MILLISECONDS)) {
        throw new IllegalStateException("server " + (index + 1) + " does not serve; see its log in " + folder);
      }
    }
  }

  private Process start(int index) throws IOException {
    Path data = Files.createDirectories(folder.resolve("n" + (index + 1)));
    Files.writeString(data.resolve("myid"), "" + (index + 1));
    StringBuilder config = new StringBuilder("tickTime=1000\ninitLimit=30\nsyncLimit=10\nadmin.enableServer=false\n");
    config.append("dataDir=%s\nclientPortAddress=%s\nclientPort=%d\n".formatted(data, HOST, ports[index][2]));
    for (int other = 0; other < ports.length; other++) {
      config.append("server.%d=%s:%d:%d\n".formatted(other + 1, HOST, ports[other][0], ports[other][1]));
    }
    Path file = Files.writeString(data.resolve("zoo.cfg"), config);
    String main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
    return new ProcessBuilder("java", "-Xmx100m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-Dzookeeper.preAllocSize=1024", "-cp", System.getProperty("java.class.path"), main, file.toString())
        .redirectErrorStream(true)
        .redirectOutput(data.resolve("output.txt").toFile())
        .start();
  }

  private void kill(int first, int end) {
    for (int index = first; index < end; index++) {
      if (servers[index] != null) {
        servers[index].destroyForcibly().onExit().join();
        servers[index] = null;
      }
    }
  }

  private boolean canWrite(int[] through, long milliseconds) throws Exception {
    String hosts = IntStream.of(through).mapToObj(it -> HOST + ":" + ports[it][2]).collect(Collectors.joining(","));
    for (long end = System.currentTimeMillis() + milliseconds; System.currentTimeMillis() < end; ) {
      ZooKeeper client = new ZooKeeper(hosts, 10_000, event -> {});
      try {
        client.create("/write-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        return true;
      } catch (KeeperException.ConnectionLossException | KeeperException.SessionExpiredException unanswered) {
        Thread.sleep(200);
      } finally {
        client.close();
      }
    }
    return false;
  }
}
