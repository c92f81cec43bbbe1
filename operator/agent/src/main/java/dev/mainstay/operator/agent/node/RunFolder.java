package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.agent.node.Keepalived.Task;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.runtime.AtomicFile;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The folder that the agent shares with keepalived and its entrypoint. It is in memory, and
 * outlives both containers.
 */
public final class RunFolder {
  /** A mute ends after this time unless it is renewed. announce.c has the same figure. */
  public static final int MUTE_SECONDS = 10;

  private static final int CHUNK = 1024;
  private static final Pattern PID = Pattern.compile("\\d{1,9}");

  private final Path folder;
  private String text = "";
  private AgentConfig active = AgentConfig.NONE;

  /** Creates the subfolders. */
  public RunFolder(Path folder) throws IOException {
    this.folder = folder;
    Files.createDirectories(folder.resolve("vrrp"));
    Files.createDirectories(folder.resolve("json"));
  }

  public Path folder() {
    return folder;
  }

  public Path fifo() {
    return folder.resolve("notify.fifo");
  }

  private Path activeFile() {
    return folder.resolve("keepalived.conf");
  }

  private Path candidate() {
    return folder.resolve("candidate.conf");
  }

  /** The configuration in force. */
  public synchronized AgentConfig active() {
    String now = read(activeFile());
    if (now == null) {
      text = "";
      active = AgentConfig.NONE;
    } else if (!now.equals(text)) {
      text = now;
      active = AgentConfig.parse(now);
    }
    return active;
  }

  /** The text of {@link #active}; null without one. */
  public @Nullable String activeText() {
    return read(activeFile());
  }

  /**
   * Writes a text that {@code keepalived --config-test} can check. If that fails, nothing remains.
   */
  public Path propose(String newText) throws IOException {
    try {
      return Files.writeString(candidate(), newText, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      Files.deleteIfExists(candidate());
      throw e;
    }
  }

  /** Puts the proposed text in force as a whole. */
  public void accept() throws IOException {
    Files.move(candidate(), activeFile(), StandardCopyOption.ATOMIC_MOVE);
  }

  private Path toldFile() {
    return folder.resolve("told.conf");
  }

  /** Whether keepalived has started with the configuration in force, or was told to reload it. */
  public boolean told() {
    try {
      return Files.isSameFile(toldFile(), activeFile());
    } catch (IOException e) {
      return false; // one of them does not exist
    }
  }

  /** Remembers the file by a link, which needs no room. keepalived's entrypoint does the same. */
  public void tell() throws IOException {
    Files.deleteIfExists(toldFile());
    Files.createLink(toldFile(), activeFile());
  }

  /** keepalived's container then waits for the next configuration. */
  public void leave() throws IOException {
    Files.deleteIfExists(activeFile());
  }

  /** Whether keepalived's entrypoint waits until another program has given the addresses up. */
  public boolean waiting() {
    return Files.exists(folder.resolve("awaits"));
  }

  /** Tells the entrypoint that keepalived may start. It then removes both files. */
  public void free() throws IOException {
    Files.writeString(folder.resolve("free"), "");
  }

  public boolean isFree() {
    return Files.exists(folder.resolve("free"));
  }

  /** Whether the node's API server may answer without a load balancer; see mainstay-check. */
  public boolean standsIn() {
    return Files.exists(folder.resolve("stand-in"));
  }

  public void standIn(boolean may) throws IOException {
    mark(folder.resolve("stand-in"), may);
  }

  /** Whether the node may hold addresses with one silent load balancer; see mainstay-check. */
  public void lastResort(boolean may) throws IOException {
    mark(folder.resolve("last-resort"), may);
  }

  private static void mark(Path file, boolean set) throws IOException {
    if (set) {
      Files.writeString(file, "");
    } else {
      Files.deleteIfExists(file);
    }
  }

  public Keepalived keepalived(HostSystem node) {
    boolean answered = answer().toFile().length() > 0;
    return new Keepalived(
        task(node, "keepalived.pid"), task(node, "vrrp.pid"), answered, answered || room());
  }

  private Task task(HostSystem node, String file) {
    String pid = read(folder.resolve(file));
    if (pid == null || !PID.matcher(pid.strip()).matches()) {
      return Task.NONE;
    }
    long number = Long.parseLong(pid.strip());
    return new Task(number, node.processState(number));
  }

  private Path answer() {
    return folder.resolve("json/keepalived.json");
  }

  public void clearAnswer() throws IOException {
    if (Files.exists(answer())) {
      Files.writeString(answer(), "");
    }
  }

  /** Tries it with a new file, because an old one may have room of its own. */
  private boolean room() {
    Path probe = folder.resolve("room");
    try {
      Files.writeString(probe, "\n");
      return true;
    } catch (IOException e) {
      return false;
    } finally {
      var _ = probe.toFile().delete();
    }
  }

  /** States by virtual IP. They are in files, because keepalived reports each one only once. */
  public Map<IpAddress, VrrpState> states() {
    Map<IpAddress, VrrpState> states = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("vrrp"))) {
      for (Path file : files) {
        IpAddress.parse(file.getFileName().toString())
            .ifPresent(address -> states.computeIfAbsent(address, this::state));
      }
    } catch (IOException e) {
      return states; // the entrypoint has just removed them
    }
    return states;
  }

  /** Null if keepalived has reported none. */
  public @Nullable VrrpState state(IpAddress address) {
    String line = read(folder.resolve("vrrp").resolve(address.toString()));
    String[] words = String.valueOf(line).strip().split(" ", 2);
    return words.length == 2 ? new VrrpState(words[0], words[1].strip()) : null;
  }

  /** Writes the file as a whole, or in place if there is no room for a second one. */
  public void remember(IpAddress address, VrrpState state) throws IOException {
    Path file = folder.resolve("vrrp").resolve(address.toString());
    Path whole = folder.resolve("vrrp.new");
    String line = state.name() + " " + state.since();
    try {
      new AtomicFile(file, whole).write((line + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      Files.deleteIfExists(whole);
      // The blanks cover the rest of a longer line.
      overwrite(file, "%-40s\n".formatted(line));
    }
  }

  public void forgetStates() throws IOException {
    for (IpAddress address : states().keySet()) {
      forgetState(address);
    }
  }

  public void forgetState(IpAddress address) throws IOException {
    Files.deleteIfExists(folder.resolve("vrrp").resolve(address.toString()));
  }

  /** Tells keepalived whether the node has lost a source address. Returns whether that is news. */
  public boolean sourceLost(IpAddress address, boolean lost) throws IOException {
    return track(folder.resolve("source-" + address), lost);
  }

  /** The same for the lowest priority in the network of this source address. */
  public boolean demote(IpAddress source, boolean demoted) throws IOException {
    return track(folder.resolve("demoted-" + source), demoted);
  }

  /**
   * Raises a holder's priority, or ends that. keepalived empties the file when it stands by, and it
   * is filled again at once, so that the next raise needs no room.
   */
  public void raise(IpAddress address, boolean raised) throws IOException {
    var _ = track(folder.resolve("raised-" + address), raised);
  }

  public boolean isRaised(IpAddress address) {
    return "1\n".equals(read(folder.resolve("raised-" + address)));
  }

  public boolean isSourceLost(IpAddress source) {
    return "1\n".equals(read(folder.resolve("source-" + source)));
  }

  public boolean isDemoted(IpAddress source) {
    return "1\n".equals(read(folder.resolve("demoted-" + source)));
  }

  /** Makes keepalived's library drop what it sends about a virtual IP. The file needs no room. */
  public void mute(IpAddress address, boolean muted) throws IOException {
    mark(muteFile(address), muted);
  }

  public boolean isMuted(IpAddress address, Time time) {
    long written = muteFile(address).toFile().lastModified();
    return written != 0
        && Math.abs(Instant.parse(time.now()).toEpochMilli() - written) < MUTE_SECONDS * 1000;
  }

  private Path muteFile(IpAddress address) {
    return folder.resolve("muted-" + address);
  }

  private static boolean track(Path file, boolean set) throws IOException {
    String before = read(file);
    String now = set ? "1\n" : "0\n";
    if (now.equals(before)) {
      return false;
    }
    overwrite(file, now);
    return set || before != null;
  }

  /** Changes a file in place, so it needs no room and is never empty. */
  public static void overwrite(Path file, String text) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE)) {
      channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)), 0);
    }
  }

  /** Null if the file does not exist or cannot be read. */
  public static @Nullable String read(Path file) {
    // The agent reads twenty files a second, and Files.readString runs much more code for each.
    try (var in = new FileInputStream(file.toFile())) {
      var text = new StringBuilder();
      byte[] chunk = new byte[CHUNK];
      for (int got = in.read(chunk); got >= 0; got = in.read(chunk)) {
        text.append(new String(chunk, 0, got, StandardCharsets.ISO_8859_1));
      }
      return text.toString();
    } catch (IOException e) {
      return null;
    }
  }
}
