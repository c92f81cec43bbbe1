package dev.mainstay.api.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaChangeTest {
  private static final YAMLMapper YAML = new YAMLMapper();

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          LOOSE                            ; STRICT                              ; BREAK
          properties: {a: {}}              ;                                     ; $.a: removed
          properties: {description: {}}    ;                                     ; $.description: removed
          properties: {a: {required: [b]}} ;                                     ; $.a: removed
          properties: {a: {items: {}}}     ;                                     ; $.a: removed
          maximum: 9                       ; maximum: 8                          ; $: maximum
          maxLength: 9                     ; maxLength: 8                        ; $: maxLength
          maxItems: 9                      ; maxItems: 8                         ; $: maxItems
                                           ; maxProperties: 8                    ; $: maxProperties
                                           ; minimum: 0                          ; $: minimum
          minLength: 1                     ; minLength: 2                        ; $: minLength
          minItems: 1                      ; minItems: 2                         ; $: minItems
          minProperties: 1                 ; minProperties: 2                    ; $: minProperties
          enum: [a, b]                     ; enum: [b]                           ; $: enum
                                           ; enum: [a]                           ; $: enum
          anyOf: [{const: 1}, {const: 2}]  ; anyOf: [{const: 1}]                 ; $: anyOf
          required: [a]                    ; required: [a, b]                    ; $: required
                                           ; pattern: a                          ; $: pattern
                                           ; format: date                        ; $: format
                                           ; uniqueItems: true                   ; $: uniqueItems
                                           ; additionalProperties: false         ; $: additionalProperties
          items: {}                        ; items: {maximum: 1}                 ; $[]: maximum
          additionalProperties: {}         ; additionalProperties: {maximum: 1}  ; ${}: maximum
                                           ; x-kubernetes-validations: [rule: a] ; $: x-kubernetes-validations
          """)
  void stricterBreaksAndLooserPasses(String loose, String strict, String found) throws IOException {
    assertThat(breaks(loose, strict)).singleElement().asString().startsWith(found);
    assertThat(breaks(strict, loose)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          ONE                             ; OTHER
          type: string                    ; type: integer
          default: 1                      ; default: 2
          default: {a: 1}                 ; default: {a: 1, b: 2}
          default: false                  ;
          pattern: a                      ; pattern: b
          items: {type: string}           ;
          x-kubernetes-list-type: map     ;
          x-kubernetes-list-map-keys: [a] ; x-kubernetes-list-map-keys: [a, b]
          unknownKeyword: 1               ;
          """)
  void anotherMeaningBreaksInBothDirections(String one, String other) throws IOException {
    assertThat(breaks(one, other)).isNotEmpty();
    assertThat(breaks(other, one)).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          RELEASED                            ; CURRENT
          description: a                      ; description: b
          maximum: 255.0                      ; maximum: 255
          x-kubernetes-validations: [rule: a] ; x-kubernetes-validations: [{rule: a, message: b}]
          """)
  void anotherWordingPasses(String released, String current) throws IOException {
    assertThat(breaks(released, current)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          RULE                                    ; BREAKS
          !has(self.added) || self.old > 1        ; 0
          !has(self.old) || self.old > 1          ; 1
          !has(self.defaulted) || self.old > 1    ; 1
          !has(self.added) || true ? false : true ; 1
          has(self.added)                         ; 1
          """)
  void newRulePassesOnlyIfItNeedsANewField(String rule, int count) throws IOException {
    // Given
    String fields = "properties: {old: {}, added: {}, defaulted: {default: 1}}";

    // When
    List<String> found =
        breaks(
            "properties: {old: {}}", "%s, %s: [rule: '%s']".formatted(fields, Schema.RULES, rule));

    // Then
    assertThat(found).hasSize(count);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          VALUES                                    ; BREAKS
          port: 1, labels: {a: b}, added: 1         ; 0
          port: 2, labels: {a: b}                   ; 1
          port: '1', labels: {a: b}                 ; 1
          labels: {a: b}                            ; 1
          port: 1, labels: {a: b, c: d}             ; 1
          port: 1, labels: {a: b}, limits: {cpu: 1} ; 1
          """)
  void chartValueMustKeepItsDefault(String values, int count) throws IOException {
    // Given
    String fields = "port: {}, labels: {}, limits: {properties: {cpu: {}}}";
    Schema released =
        Schema.of(yaml("properties: {" + fields + "}"), yaml("port: 1, labels: {a: b}"));

    // When
    Schema current = Schema.of(yaml("properties: {added: {}, " + fields + "}"), yaml(values));

    // Then
    assertThat(new SchemaChange(released, current).breaks()).hasSize(count);
  }

  private static List<String> breaks(String released, String current) throws IOException {
    Schema stored = Schema.parse(Schema.of(yaml(released)).lines());
    return new SchemaChange(stored, Schema.of(yaml(current))).breaks();
  }

  private static JsonNode yaml(String entries) throws IOException {
    return YAML.readTree(entries == null ? "{}" : "{" + entries + "}");
  }
}
