package dev.mainstay.operator.vrrp.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class JavaCommandTest {
  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -javaagent:/missing/agent.jar",
    "_JAVA_OPTIONS,     -XX:+UseG1GC",
    "JDK_JAVA_OPTIONS,  -XX:+UseG1GC"
  })
  void injectedOptionsDoNotReachTheJvm(String variable, String value) throws Exception {
    // Given
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var container = new ProcessBuilder(JavaCommand.of("-XX:+UseSerialGC -Xlog:gc", "-version"));
    container.command().replaceAll(word -> word.replace(JavaCommand.JAVA, java));
    container.environment().put(variable, value);

    // When
    Process jvm = container.redirectErrorStream(true).start();

    // Then
    assertThat(jvm.inputReader().readAllAsString()).contains("Using Serial").doesNotContain(value);
    assertThat(jvm.waitFor()).isZero();
  }
}
