package dev.mainstay.api.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrdNamesTest {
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
    List<String> released = CrdNames.of(yaml.readTree(CRD));

    // When
    List<String> current = CrdNames.of(yaml.readTree(CRD.replace(text, replacement)));

    // Then
    assertThat(CRD).contains(text);
    assertThat(current.containsAll(released)).isEqualTo(kept);
  }
}
