package dev.mainstay.operator.backup.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.protocol.backup.KeyHash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Asks one member of etcd. All reads of keys are linearizable. */
public final class Etcdctl {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Lets etcdctl report its own timeout, which has the cause, before it is killed. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  /** What a member says about itself. The cluster id has 16 hexadecimal digits. */
  public record Status(String clusterId, String version, long databaseBytes) {}

  /** The member's current revision, and its number of keys at the revision that was asked for. */
  public record Count(String clusterId, long revision, long keys) {}

  /** The member's current revision, and the keys that were found. */
  public record Read(long revision, List<Entry> entries) {}

  private final Programs programs;
  private final String url;
  private final List<String> tlsFlags;
  private final Duration limit;

  /**
   * Creates a client without connecting.
   *
   * @param limit of each request
   */
  public Etcdctl(Programs programs, String url, List<String> tlsFlags, Duration limit) {
    this.programs = programs;
    this.url = url;
    this.tlsFlags = tlsFlags;
    this.limit = limit;
  }

  Etcdctl withLimit(Duration other) {
    return new Etcdctl(programs, url, tlsFlags, other);
  }

  public Status status() throws IOException {
    var status = json("endpoint status").path(0).path("Status");
    return new Status(
        clusterId(status), status.path("version").asText(), status.path("dbSize").asLong());
  }

  /** Counts all keys at a revision; 0 is the current one. */
  public Count count(long revision) throws IOException {
    // etcdctl refuses --count-only with JSON. A range with a limit has the same count.
    var range = json("get", "", "--from-key", "--keys-only", "--limit=1", "--rev=" + revision);
    return new Count(
        clusterId(range),
        range.path("header").path("revision").asLong(),
        range.path("count").asLong());
  }

  /** Never call this on a live member: it holds a lock there that every write needs. */
  KeyHash hash(String version, long revision) throws IOException {
    var answer = json("endpoint hashkv", "--rev=" + revision).path(0).path("HashKV");
    long compacted = Math.max(0, answer.path("compact_revision").asLong());
    return new KeyHash(version, revision, compacted, answer.path("hash").asLong());
  }

  /** Lists keys in order, beginning at {@code from}. */
  public List<String> keys(String from, int count, long revision) throws IOException {
    var get = "get --from-key --keys-only --limit=" + count + " --rev=" + revision + " -- ";
    return transaction(List.of(get + KeyText.quoted(from)), Etcdctl::parseKeys);
  }

  /** Reads keys at a revision; 0 is the current one. By default etcd allows 128 at once. */
  public Read read(List<String> keys, long revision) throws IOException {
    return transaction(
        keys.stream().map(key -> "get --rev=" + revision + " -- " + KeyText.quoted(key)).toList(),
        Etcdctl::parseRead);
  }

  /** Saves a snapshot. At the limit etcdctl is killed, so that the member ends its transaction. */
  public void save(Path file, Duration saveLimit) throws IOException {
    try (var child = start("snapshot save", List.of(file.toString()), "", saveLimit)) {
      child.result(_ -> true);
    }
  }

  /** A transaction takes keys from standard input, whereas an argument cannot hold every byte. */
  private <T> T transaction(List<String> gets, ChildProcess.Parser<T> parser) throws IOException {
    return request("txn", List.of(), "\n" + String.join("\n", gets) + "\n\n\n", parser);
  }

  private JsonNode json(String command, String... arguments) throws IOException {
    var answer =
        request(command, List.of(arguments), "", output -> JSON.readTree(output.readAllBytes()));
    if (answer.findPath("header").isMissingNode()) {
      throw new ProgramException("etcdctl " + command + " printed no answer of " + url);
    }
    return answer;
  }

  private <T> T request(
      String command, List<String> arguments, String input, ChildProcess.Parser<T> parser)
      throws IOException {
    var all = new ArrayList<>(arguments);
    all.add("--write-out=json");
    all.add("--command-timeout=" + limit.toMillis() + "ms");
    try (var child = start(command, all, input, limit.plus(GRACE))) {
      return child.result(parser);
    }
  }

  private ChildProcess start(
      String command, List<String> arguments, String input, Duration killAfter) throws IOException {
    var all = new ArrayList<>(List.of(command.split(" ", -1)));
    all.addAll(arguments);
    all.add("--endpoints=" + url);
    all.addAll(tlsFlags);
    return programs.start("etcdctl", "etcdctl " + command + " at " + url, all, input, killAfter);
  }

  /** Builds no tree, because a large database has hundreds of thousands of keys. */
  private static List<String> parseKeys(InputStream output) throws IOException {
    var keys = new ArrayList<String>();
    try (var parser = JSON.createParser(output)) {
      parser.disable(JsonParser.Feature.AUTO_CLOSE_SOURCE);
      for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.VALUE_STRING && "key".equals(parser.currentName())) {
          keys.add(new String(parser.getBinaryValue(), ISO_8859_1));
        }
      }
    }
    return keys;
  }

  /** Holds one value in memory at a time, because each may have more than a megabyte. */
  private static Read parseRead(InputStream output) throws IOException {
    long revision = 0;
    var entries = new ArrayList<Entry>();
    try (var parser = JSON.createParser(output)) {
      parser.disable(JsonParser.Feature.AUTO_CLOSE_SOURCE);
      for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.VALUE_NUMBER_INT && "revision".equals(parser.currentName())) {
          revision = Math.max(revision, parser.getLongValue());
        } else if (token == JsonToken.START_ARRAY && "kvs".equals(parser.currentName())) {
          while (parser.nextToken() == JsonToken.START_OBJECT) {
            entries.add(entry(parser));
          }
        }
      }
    }
    return new Read(revision, entries);
  }

  private static Entry entry(JsonParser parser) throws IOException {
    var key = new byte[0];
    var value = new byte[0];
    long modRevision = 0;
    long version = 0;
    for (var field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
      parser.nextToken();
      switch (field) {
        case "key" -> key = parser.getBinaryValue();
        case "value" -> value = parser.getBinaryValue();
        case "mod_revision" -> modRevision = parser.getValueAsLong();
        case "version" -> version = parser.getValueAsLong();
        default -> parser.skipChildren();
      }
    }
    return new Entry(
        new String(key, ISO_8859_1), modRevision, version, Digests.sha256(value), value.length);
  }

  private static String clusterId(JsonNode answer) {
    return HexFormat.of()
        .toHexDigits(answer.path("header").path("cluster_id").bigIntegerValue().longValue());
  }
}
