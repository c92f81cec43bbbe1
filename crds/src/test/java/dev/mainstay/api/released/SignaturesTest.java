package dev.mainstay.api.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignaturesTest {
  private static final String CRD =
      """
      spec:
        scope: Cluster
        names: {kind: Pool, shortNames: [p]}
        versions:
        - name: v1
          served: true
          subresources: {status: {}}
          additionalPrinterColumns: [{name: Used, type: integer, jsonPath: .used, priority: 0}]
      """;
  private static final String TYPE =
      """
      public record Spec(int a, int b) {
        public enum Mode implements Cloneable { ON, OFF }
        public static java.util.List<String> names(int count) { return null; }
        private void hidden() {}
      }
      """;

  private static List<String> releasedType;

  @BeforeAll
  static void compileReleasedType(@TempDir Path folder) throws Exception {
    releasedType = compile(TYPE, folder);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          TEXT          ; REPLACEMENT         ; KEPT
          Cluster       ; Namespaced          ; false
          Pool          ; Range               ; false
          [p]           ; []                  ; false
          [p]           ; [q, p]              ; true
          v1            ; v2                  ; false
          served: true  ; served: false       ; false
          {status: {}}  ; {}                  ; false
          .used         ; .free               ; false
          integer       ; string              ; false
          priority: 0   ; priority: 1         ; false
          , priority: 0 ; ''                  ; true
          [{name        ; [{name: New}, {name ; false
          0}]           ; 0}, {name: New}]    ; true
          """)
  void onlyABreakOfACrdLosesALine(String text, String replacement, boolean kept)
      throws IOException {
    // Given
    var yaml = new YAMLMapper();
    List<String> released = Signatures.ofCrd(yaml.readTree(CRD));

    // When
    List<String> current = Signatures.ofCrd(yaml.readTree(CRD.replace(text, replacement)));

    // Then
    assertThat(CRD).contains(text);
    assertThat(current.containsAll(released)).isEqualTo(kept);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          TEXT          | REPLACEMENT                                                  | KEPT
          int b)        | int b, int c)                                                | false
          int b) {      | int b, int c) { public Spec(int a, int b) { this(a, b, 0); } | true
          int a, int b  | int b, int a                                                 | false
          names         | words                                                        | false
          int count     | long count                                                   | false
          count)        | count) throws Exception                                      | false
          <String>      | <Long>                                                       | false
          public static | static                                                       | false
          public static | public                                                       | false
          public enum   | enum                                                         | false
          Cloneable     | java.io.Serializable                                         | false
          ON, OFF       | ON                                                           | false
          ON, OFF       | ON, OFF, AUTO                                                | true
          hidden        | renamed                                                      | true
          private       | public                                                       | true
          """)
  void onlyABreakOfATypeLosesALine(
      String text, String replacement, boolean kept, @TempDir Path folder) throws Exception {
    // When
    List<String> current = compile(TYPE.replace(text, replacement), folder);

    // Then
    assertThat(TYPE).contains(text);
    assertThat(current.containsAll(releasedType)).isEqualTo(kept);
  }

  private static List<String> compile(String source, Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("Spec.java"), source);
    int status =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(System.out, System.err, "-parameters", "-cp", folder.toString(), file.toString());
    assertThat(status).as("javac of %s", source).isZero();
    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      return Signatures.ofType(loader.loadClass("Spec"));
    }
  }
}
