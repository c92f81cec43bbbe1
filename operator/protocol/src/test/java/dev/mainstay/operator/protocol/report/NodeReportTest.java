package dev.mainstay.operator.protocol.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport.Answer;
import dev.mainstay.operator.protocol.report.NodeReport.Config;
import dev.mainstay.operator.protocol.report.NodeReport.Kubelet;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.protocol.report.NodeReport.Nic;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The report that node agent and operator exchange. During an upgrade each of them may have the
 * previous version.
 */
class NodeReportTest {
  /** As the shell scripts wrote it that were on the nodes before the agent. */
  private static final String FORMER =
      """
      {"node":"cp-1","slot":0,"agent":{"version":"dev","time":"2026-01-01T00:00:00.000Z"},\
      "vrrp":[{"address":"192.0.2.100","interface":"eth0","state":"MASTER",\
      "since":"2026-01-01T00:00:00.000Z","present":true}],\
      "config":{"generation":7,"hash":"0123456789","refused":"","redirect":""},\
      "loadBalancers":{"a":{"healthy":true,"backendsUp":2,"configHash":"9876543210","passes":true,\
      "down":["cp-3"],"checkCodes":{"cp-3":401}}},\
      "interfaces":[{"name":"eth0","mac":"02:00:00:00:00:11","addresses":["192.0.2.11/24"]}],\
      "listening":[6443],"speaksVrrp":true,"drained":[],"kubelet":{"server":"https://192.0.2.11:6443"}}
      """;

  private static final Answer ANSWER =
      new Answer(
          0,
          new Answer.Agent("dev", "2026-01-01T00:00:00.000Z"),
          new NodeReport(
              "cp-1",
              List.of(
                  new Vrrp(ip("192.0.2.100"), "eth0", "MASTER", "2026-01-01T00:00:00.000Z", true)),
              new Config(7, "0123456789", "", "", null),
              Map.of(
                  "a",
                  new LoadBalancer(
                      true, 2, "9876543210", true, Map.of("cp-3", 401), List.of("cp-3"))),
              List.of(new Nic("eth0", "02:00:00:00:00:11", prefixes("192.0.2.11/24"))),
              List.of(6443),
              true,
              new Kubelet("https://192.0.2.11:6443")));

  private final ObjectMapper json = new ObjectMapper();
  private final NodeReportReader reader = new NodeReportReader(json);

  @Test
  void agentWithoutADrainDiffersFromOneThatKnowsNone() {
    var old = new NodeReport("cp-1", List.of(), null, Map.of(), List.of(), List.of(), false, null);

    for (NodeReport report :
        List.of(old, old.withDrained(List.of(), false), old.withDrained(List.of("cp-2"), false))) {
      var answer = new NodeReport.Answer(0, null, report);
      assertThat(reader.read(NodeReportWriter.of(answer))).contains(answer);
    }
  }

  @Test
  void connectionLoadIsReadBack() {
    var answer =
        new NodeReport.Answer(
            0,
            null,
            ANSWER
                .report()
                .withConnectionLoad(
                    new ConnectionLoad(
                        100, true, new ConnectionLoad.Share(ip("2001:db8::7"), 90))));

    assertThat(reader.read(NodeReportWriter.of(answer))).contains(answer);
  }

  @Test
  void operatorUnderstandsFormerReport() {
    assertThat(reader.read(FORMER)).contains(ANSWER);
  }

  @Test
  void fieldsOfANewerAgentAreIgnored() {
    String newer = FORMER.replaceAll("\\{(?=\"(?!a\"|cp-3))", "{\"newer\":[{}],");

    assertThat(reader.read(newer)).contains(ANSWER);
  }

  @Test
  void oddAddressOfAnInterfaceCostsOnlyItself() {
    String odd = FORMER.replace("11/24\"", "11/24\",\"::ffff:102:304/128\",\"x\"");

    assertThat(reader.read(odd)).contains(ANSWER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "[]", "{\"slot\":", "{\"vrrp\":[{\"address\":\"x\"}]}"})
  void otherTextIsNoReport(String text) {
    assertThat(reader.read(text)).isEmpty();
  }

  /** Fills every component by reflection, so a new one fails this until the writer has it. */
  @RepeatedTest(200)
  void readerReadsWhatTheWriterWrites(RepetitionInfo repetition)
      throws ReflectiveOperationException {
    // Given
    int seed = repetition.getCurrentRepetition();
    var answer = (Answer) any(Answer.class, new Random(seed));

    // Then
    assertThat(reader.read(NodeReportWriter.of(answer))).as("seed %d", seed).contains(answer);
  }

  @Test
  void formerOperatorUnderstandsNewReport() throws IOException {
    // When
    JsonNode written = json.readTree(NodeReportWriter.of(ANSWER));

    // Then
    assertThat(written).isEqualTo(json.readTree(FORMER));
  }

  private static Object any(Type type, Random random) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType generic) {
      Type[] parts = generic.getActualTypeArguments();
      Map<Object, Object> entries = new HashMap<>();
      for (int left = random.nextInt(3); left > 0; left--) {
        entries.put(any(parts[0], random), any(parts[parts.length - 1], random));
      }
      return parts.length == 2 ? entries : List.copyOf(entries.values());
    }
    Class<?> plain = (Class<?>) type;
    byte[] bytes = new byte[random.nextBoolean() ? 4 : 16];
    random.nextBytes(bytes);
    return switch (plain.getSimpleName()) {
      case "int", "Integer" -> random.nextInt();
      case "long" -> random.nextLong();
      case "boolean", "Boolean" -> random.nextBoolean();
      case "String" -> new String(bytes, StandardCharsets.ISO_8859_1);
      case "IpAddress" -> IpAddress.of(bytes);
      case "IpPrefix" -> new IpPrefix(IpAddress.of(bytes), random.nextInt(8 * bytes.length + 1));
      default -> anyRecord(plain, random);
    };
  }

  private static Object anyRecord(Class<?> type, Random random)
      throws ReflectiveOperationException {
    List<Object> values = new ArrayList<>();
    List<Class<?>> types = new ArrayList<>();
    for (RecordComponent part : type.getRecordComponents()) {
      boolean optional = part.getAnnotatedType().isAnnotationPresent(Nullable.class);
      values.add(optional && random.nextBoolean() ? null : any(part.getGenericType(), random));
      types.add(part.getType());
    }
    return type.getConstructor(types.toArray(Class[]::new)).newInstance(values.toArray());
  }
}
