import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeperMain;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * Types random commands into the zkCli of three clients of a real ZooKeeper, and writes down what came of them: a case a
 * line, as `paxos-playground zookeeper` plays them. The three servers run in this process, on loopback addresses.
 *
 * <p>Arguments: a seed, the number of the first case, how many cases, the file to write, and a loopback address for the servers. Nearly all the time goes
 * into waiting, so several of these can work side by side.
 */
final class Recorder {
  private static final int STEPS = 30;
  /** Who cleans up after a case may do everything, whatever rights it has set. */
  private static final String CLEANER = "super:cleaner";
  /** Its SHA-1, in base64, as the servers want it. */
  private static final String CLEANERS_HASH = "0QgRI20fJuRXzeV0cJ970dDwlGA=";
  /** Where a real server's order is chance, events of nodes that follow each other are written in the order of their texts. */
  private static final Set<String> BY_CHANCE =
      Set.of("close", "connect", "@expire", "@back", "removewatches", "deleteall");
  private static final Set<String> NUMBERS =
      Set.of("cversion", "dataVersion", "aclVersion", "dataLength", "numChildren");
  private static final Set<String> ZXIDS = Set.of("cZxid", "mZxid", "pZxid");
  private static final ObjectMapper JSON = new ObjectMapper();

  /** What zkCli prints. */
  private final ByteArrayOutputStream said;
  private final Servers servers;
  /** Whose sessions there ever were. */
  private final Map<Long, String> owners = new HashMap<>();
  private final Typist cleaner;

  private Recorder(Servers servers, ByteArrayOutputStream said) throws Exception {
    this.servers = servers;
    this.said = said;
    cleaner = new Typist("cleaner", this);
    cleaner.zk().addAuthInfo("digest", CLEANER.getBytes(StandardCharsets.UTF_8));
  }

  public static void main(String[] arguments) throws Exception {
    PrintStream out = System.out;
    System.setProperty("zookeeper.DigestAuthenticationProvider.superDigest", "super:" + CLEANERS_HASH);
    // Before zkCli is loaded: its commands keep what they print to.
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream heard = new PrintStream(said, true, StandardCharsets.UTF_8);
    System.setOut(heard);
    System.setErr(heard);
    Recorder recorder = new Recorder(new Servers(arguments[4]), said);
    long seed = Long.parseLong(arguments[0]);
    int first = Integer.parseInt(arguments[1]);
    int cases = Integer.parseInt(arguments[2]);
    try (PrintStream file = new PrintStream(new FileOutputStream(arguments[3], true), false, StandardCharsets.UTF_8)) {
      for (int number = first; number < first + cases; number++) {
        file.println(JSON.writeValueAsString(recorder.play("random " + seed + "." + number, new Draw(seed, number))));
      }
    } catch (Exception error) {
      out.println("A recorder stops: " + error);
      System.exit(1);
    }
    recorder.servers.close();
    // (The servers' threads would go on.)
    System.exit(0);
  }

  private ObjectNode play(String name, Draw draw) throws Exception {
    Map<String, Typist> typists = new java.util.TreeMap<>();
    for (String client : List.of("c1", "c2", "c3")) {
      typists.put(client, new Typist(client, this));
    }
    settle(typists.values());
    typists.values().forEach(typist -> typist.events.clear());
    long base = servers.last();
    ObjectNode played = JSON.createObjectNode().put("name", name);
    ArrayNode steps = played.putArray("steps");
    for (int step = 0; step < STEPS; step++) {
      Typist typist = typists.get(draw.client());
      String line = typist.next(draw);
      long before = servers.last();
      said.reset();
      String printed = typist.type(line);
      settle(typists.values());
      ObjectNode written = steps.addObject().put("client", typist.name).put("do", line);
      write(written, printed == null ? said.toString(StandardCharsets.UTF_8) : printed, base);
      ArrayNode events = written.putArray("events");
      for (Typist one : typists.values()) {
        one.told(BY_CHANCE.contains(line.split(" ")[0])).forEach(events::add);
      }
      written.put("zxid_delta", servers.last() - before);
    }
    leave(typists.values());
    clean();
    return played;
  }

  /** Every server has applied everything, and every client has heard of it. */
  private void settle(Collection<Typist> typists) throws Exception {
    servers.settle();
    for (Typist typist : typists) {
      typist.settle();
    }
  }

  /** Sorts what was printed into text and Stat. */
  private void write(ObjectNode step, String printed, long base) {
    StringBuilder text = new StringBuilder();
    ObjectNode stat = JSON.createObjectNode();
    for (String line : printed.split("\n", -1)) {
      String[] parts = line.split(" = ", 2);
      String name = parts[0];
      if (parts.length < 2 || !(NUMBERS.contains(name) || ZXIDS.contains(name) || name.matches("[cm]time|ephemeralOwner"))) {
        text.append(line).append('\n');
      } else if (NUMBERS.contains(name)) {
        stat.put(name, Long.parseLong(parts[1]));
      } else if (ZXIDS.contains(name)) {
        stat.put(name, Long.parseLong(parts[1].substring(2), 16) - base);
      } else if (name.equals("ephemeralOwner")) {
        stat.put(name, owners.getOrDefault(Long.parseUnsignedLong(parts[1].substring(2), 16), "0x0"));
      }
    }
    step.put("prints", text.toString().stripTrailing());
    if (!stat.isEmpty()) {
      step.set("stat", stat);
    }
  }

  /** ZooKeeper's client takes a tenth of a second to close, so they all do at once. */
  private static void leave(Collection<Typist> typists) throws InterruptedException {
    List<Thread> leaving = typists.stream().map(typist -> new Thread(typist::leave)).toList();
    leaving.forEach(Thread::start);
    for (Thread one : leaving) {
      one.join();
    }
  }

  /** The next case finds what a new tree has. */
  private void clean() throws Exception {
    servers.settle();
    for (String child : cleaner.zk().getChildren("/", false)) {
      if (!child.equals("zookeeper")) {
        ZKUtil.deleteRecursive(cleaner.zk(), "/" + child);
      }
    }
    servers.settle();
  }

  private static void await(BooleanSupplier done, String what) throws InterruptedException {
    for (int waited = 0; !done.getAsBoolean(); waited++) {
      if (waited > 20_000) {
        throw new IllegalStateException("in vain: " + what);
      }
      Thread.sleep(1);
    }
  }

  /** Three servers that elect a leader among them. */
  private static final class Servers {
    private static final int COUNT = 3;
    private final List<One> all = new ArrayList<>();
    private final String host;
    private final Path folder = Files.createTempDirectory("zookeeper");

    /** A server in its thread. */
    private static final class One extends QuorumPeerMain {
      private final int port;

      One(int port) {
        this.port = port;
      }

      ZooKeeperServer server() {
        return quorumPeer == null ? null : quorumPeer.getActiveServer();
      }
    }

    Servers(String host) throws Exception {
      this.host = host;
      int[] ports = new int[3 * COUNT];
      ServerSocket[] sockets = new ServerSocket[ports.length];
      for (int i = 0; i < ports.length; i++) {
        sockets[i] = new ServerSocket(0, 1, InetAddress.getByName(host));
        ports[i] = sockets[i].getLocalPort();
      }
      for (ServerSocket socket : sockets) {
        socket.close();
      }
      StringBuilder members = new StringBuilder();
      for (int id = 0; id < COUNT; id++) {
        members.append(String.format("server.%d=%s:%d:%d%n", id + 1, host, ports[COUNT + id], ports[2 * COUNT + id]));
      }
      for (int id = 0; id < COUNT; id++) {
        start(id + 1, ports[id], members.toString());
      }
      await(() -> all.stream().allMatch(one -> one.server() != null && one.server().isRunning()), "a leader");
    }

    private void start(int id, int port, String members) throws Exception {
      File data = Files.createDirectory(folder.resolve("" + id)).toFile();
      Files.writeString(data.toPath().resolve("myid"), "" + id);
      Path file = folder.resolve(id + ".cfg");
      Files.writeString(
          file,
          "tickTime=2000\ninitLimit=10\nsyncLimit=5\nadmin.enableServer=false\nmaxClientCnxns=0\ndataDir=" + data
              + "\nclientPortAddress=" + host + "\nclientPort=" + port + "\n" + members);
      QuorumPeerConfig config = new QuorumPeerConfig();
      config.parse(file.toString());
      One one = new One(port);
      all.add(one);
      Thread thread =
          new Thread(
              () -> {
                try {
                  one.runFromConfig(config);
                } catch (Exception error) {
                  throw new IllegalStateException(error);
                }
              });
      thread.setDaemon(true);
      thread.start();
    }

    /** The last transaction that any server has applied. */
    long last() {
      return all.stream().mapToLong(one -> one.server().getZKDatabase().getDataTreeLastProcessedZxid()).max().orElse(0);
    }

    void settle() throws InterruptedException {
      await(
          () -> all.stream().allMatch(one -> one.server().getZKDatabase().getDataTreeLastProcessedZxid() == last()),
          "servers that agree");
    }

    InetSocketAddress address(int turn) {
      return new InetSocketAddress(host, all.get(turn % COUNT).port);
    }

    /** Ends the session, as its leader does when nothing is heard of it. */
    void expire(long session) throws InterruptedException {
      long before = last();
      all.stream().map(One::server).filter(server -> server.getClass().getSimpleName().startsWith("Leader"))
          .forEach(leader -> leader.closeSession(session));
      await(() -> last() > before, "an expired session");
    }

    /** Breaks the connection of a session. */
    void cut(long session) {
      for (One one : all) {
        for (ServerCnxn connection : one.server().getServerCnxnFactory().getConnections()) {
          if (connection.getSessionId() == session) {
            connection.close(ServerCnxn.DisconnectReason.UNKNOWN);
          }
        }
      }
    }

    void close() throws IOException {
      try (var files = Files.walk(folder)) {
        files.sorted(Collections.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }

  /** The servers that a client knows: the next one at each try, and none while it is cut off. */
  private static final class Route implements HostProvider {
    private final Servers servers;
    private volatile boolean cut;
    private volatile int turn;

    Route(Servers servers, int turn) {
      this.servers = servers;
      this.turn = turn;
    }

    @Override
    public int size() {
      return Servers.COUNT;
    }

    @Override
    public InetSocketAddress next(long delay) {
      while (cut) {
        try {
          Thread.sleep(1);
        } catch (InterruptedException error) {
          Thread.currentThread().interrupt();
          break;
        }
      }
      return servers.address(turn++);
    }

    @Override
    public void onConnected() {}

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> addresses, InetSocketAddress current) {
      return false;
    }
  }

  /** Somebody at a zkCli. */
  private static final class Typist extends ZooKeeperMain {
    private final String name;
    private final Recorder recorder;
    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private Route route;
    private boolean isOver;

    Typist(String name, Recorder recorder) throws IOException, InterruptedException {
      super((ZooKeeper) null);
      this.name = name;
      this.recorder = recorder;
      open();
    }

    ZooKeeper zk() {
      return zk;
    }

    private void open() throws IOException, InterruptedException {
      route = new Route(recorder.servers, name.charAt(name.length() - 1));
      CountDownLatch isUp = new CountDownLatch(1);
      zk = new ZooKeeper("127.0.0.1:1", 40_000, event -> hear(event, isUp), false, route);
      isUp.await(20, TimeUnit.SECONDS);
      recorder.owners.put(zk.getSessionId(), name);
      isOver = false;
    }

    private void hear(WatchedEvent event, CountDownLatch isUp) {
      boolean isOfSession = event.getType() == EventType.None;
      events.add(isOfSession ? event.getState().toString() : event.getType() + " " + event.getPath());
      isUp.countDown();
    }

    @Override
    protected void connectToZK(String host) throws InterruptedException, IOException {
      if (zk.getState().isAlive()) {
        zk.close();
        await(() -> events.contains("Closed"), "a closed session");
      }
      open();
    }

    /** What it does next: what fits how its connection is. */
    String next(Draw draw) {
      if (route.cut) {
        return draw.one("@back", "@back", "@expire");
      }
      return isOver ? draw.one("connect", "connect", "ls /a") : draw.line();
    }

    /** Does it. Returns what it printed, if that is not heard anyway. */
    String type(String line) throws Exception {
      switch (line.split(" ")[0]) {
        case "@cut" -> {
          route.cut = true;
          recorder.servers.cut(zk.getSessionId());
          await(() -> events.contains("Disconnected"), "a lost connection");
        }
        case "@back" -> {
          route.cut = false;
          await(() -> events.contains("SyncConnected"), "a new connection");
        }
        case "@expire" -> {
          recorder.servers.expire(zk.getSessionId());
          route.cut = false;
          await(() -> events.contains("Expired"), "an expired session");
          isOver = true;
        }
        case "multi" -> {
          return zk.getState().isAlive() ? multi(line.substring("multi ".length())) : "Not connected";
        }
        default -> {
          executeLine(line);
          if (line.equals("close") && !isOver) {
            await(() -> events.contains("Closed"), "a closed session");
            isOver = true;
          }
        }
      }
      return null;
    }

    private String multi(String line) throws InterruptedException {
      List<String> results = new ArrayList<>();
      try {
        for (OpResult result : zk.multi(Arrays.stream(line.split(" ; ")).map(Typist::part).toList())) {
          results.add(result instanceof OpResult.CreateResult made ? "Created " + made.getPath() : "OK");
        }
      } catch (KeeperException error) {
        error.getResults().forEach(result -> results.add("" + ((OpResult.ErrorResult) result).getErr()));
      }
      return results.toString();
    }

    /** An operation as {@link Draw#part} writes it: a word, options, a path, and data. */
    private static Op part(String text) {
      List<String> words = new ArrayList<>(List.of(text.split(" ")));
      int version = -1;
      int at = words.indexOf("-v");
      if (at > 0) {
        version = Integer.parseInt(words.remove(at + 1));
        words.remove(at);
      }
      boolean isSequential = words.remove("-s");
      boolean isEphemeral = words.remove("-e");
      String path = words.get(1);
      byte[] data = words.size() > 2 ? words.get(2).getBytes(StandardCharsets.UTF_8) : null;
      int flags = (isEphemeral ? 1 : 0) + (isSequential ? 2 : 0);
      return switch (words.get(0)) {
        case "create" -> Op.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.fromFlag(flags, CreateMode.PERSISTENT));
        case "set" -> Op.setData(path, data, version);
        case "delete" -> Op.delete(path, version);
        default -> Op.check(path, version);
      };
    }

    /** It has heard everything that its server has told it. */
    void settle() throws InterruptedException {
      if (zk.getState().isAlive() && !route.cut) {
        CountDownLatch heard = new CountDownLatch(1);
        zk.exists("/", false, (code, path, context, stat) -> heard.countDown(), null);
        heard.await(20, TimeUnit.SECONDS);
      }
    }

    /** What it was told since this was asked last. */
    List<String> told(boolean isByChance) {
      List<String> told = new ArrayList<>();
      List<String> ofNodes = new ArrayList<>();
      synchronized (events) {
        for (String event : events) {
          if (isByChance && event.contains("/")) {
            ofNodes.add(event);
            continue;
          }
          Collections.sort(ofNodes);
          told.addAll(ofNodes);
          ofNodes.clear();
          told.add(event);
        }
        events.clear();
      }
      Collections.sort(ofNodes);
      told.addAll(ofNodes);
      told.replaceAll(event -> name + " " + event);
      return told;
    }

    void leave() {
      route.cut = false;
      try {
        if (zk.getState().isAlive()) {
          zk.close();
        }
      } catch (InterruptedException error) {
        throw new IllegalStateException(error);
      }
    }
  }

  /** Draws commands. What the root's own counters show is left out: they go on from case to case. */
  private static final class Draw {
    private static final String[] PATHS = {"/a", "/b", "/a/b", "/a/b/c", "/a/c", "/b/n", "/a/b/n-"};
    private static final String[] BAD_PATHS = {"a", "/a/", "//a", "/a//b", "/.", "/a/..", "/é"};
    private static final String[] DATA = {"x", "yy", "\"\"", "'a b'", "é", "x=1"};
    private static final String[] ACLS = {
      "world:anyone:cdrwa", "world:anyone:r", "world:anyone:cra", "world:anyone:cdra", "world:anyone:wa", "auth::cdrwa",
      "ip:127.0.0.1:cdrwa", "ip:10.0.0.1:r", "ip:127.0.0.0/8:ra,world:anyone:w", "digest:ann:x:cdrwa", "foo:bar:r",
      "nonsense", "world:anyone:xr", "world:anyone:r,world:anyone:r,auth::a"
    };
    private static final String[] VERSIONS = {"", "", "", "-v 0 ", "-v 1 ", "-v -1 ", "-v 7 "};

    private final Random random;

    Draw(long seed, int number) {
      random = new Random(seed * 1_000_003 + number);
    }

    String one(String... all) {
      return all[random.nextInt(all.length)];
    }

    String client() {
      return one("c1", "c1", "c2", "c3");
    }

    private String path() {
      return random.nextInt(15) == 0 ? one(BAD_PATHS) : one(PATHS);
    }

    /** A sequential node has a parent whose counter is its own. */
    private String made() {
      String path = path();
      boolean isBelow = path.indexOf('/', 1) > 0;
      return one("", "", "", "-e ", "-c ", "-t 100000 ", isBelow ? "-s " : "", isBelow ? "-s -e " : "") + path;
    }

    private String create() {
      String line = "create " + made();
      return switch (random.nextInt(4)) {
        case 0 -> line;
        case 1 -> line + " " + one(DATA) + " " + one(ACLS);
        default -> line + " " + one(DATA);
      };
    }

    private String part() {
      return switch (random.nextInt(6)) {
        case 0, 1 -> "create " + one("", "-e ") + one(PATHS) + one("", " x");
        case 2 -> "create -s " + one("/a/n-", "/b/n-");
        case 3 -> "set " + one("", "-v 0 ", "-v 1 ") + one(PATHS) + " x";
        case 4 -> "delete " + one("", "-v 0 ", "-v 1 ") + one(PATHS);
        default -> "check " + one("-v 0 ", "-v 1 ", "-v -1 ") + one(PATHS);
      };
    }

    private String multi() {
      List<String> parts = new ArrayList<>();
      for (int left = 1 + random.nextInt(4); left > 0; left--) {
        parts.add(part());
      }
      return "multi " + String.join(" ; ", parts);
    }

    String line() {
      int kind = random.nextInt(100);
      if (kind < 30) {
        return create();
      } else if (kind < 40) {
        return "set " + one("", "-s ") + one(VERSIONS) + path() + " " + one(DATA);
      } else if (kind < 50) {
        return "delete " + one(VERSIONS) + path();
      } else if (kind < 60) {
        return "get " + one("", "-s ", "-w ", "-s -w ") + path();
      } else if (kind < 66) {
        return "stat " + one("", "-w ") + path();
      } else if (kind < 73) {
        return "ls " + one("", "-s ", "-w ", "-R ", "-R -w ") + path();
      } else if (kind < 80) {
        return multi();
      }
      return seldom(kind);
    }

    private String seldom(int kind) {
      return switch (kind) {
        case 80, 81, 82 -> "setAcl " + one("", "-s ", "-R ") + one(VERSIONS) + path() + " " + one(ACLS);
        case 83, 84 -> "getAcl " + one("", "-s ") + path();
        case 85, 86, 87, 88 -> "addWatch -m " + one("PERSISTENT ", "PERSISTENT_RECURSIVE ") + one(PATHS);
        case 89, 90 -> "removewatches " + one("", "-c ", "-d ", "-a ") + path();
        case 91 -> one("getEphemerals", "getEphemerals /a");
        case 92, 93 -> "addauth digest " + one("ann:pw", "bob:x");
        case 94 -> "getAllChildrenNumber " + one("/a", "/b");
        case 95 -> "sync " + path();
        case 96 -> one("history", "redo 0");
        case 97 -> one("close", "connect");
        default -> random.nextInt(4) == 0 ? "@cut" : "stat /a";
      };
    }
  }
}
