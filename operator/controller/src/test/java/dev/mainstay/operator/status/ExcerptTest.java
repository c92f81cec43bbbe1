package dev.mainstay.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExcerptTest {
  @ParameterizedTest(name = "{0} in {1} with mark {2}: {3}")
  @CsvSource({"abcde, 5, ' cut', abcde", "abcdefg, 6, ' cut', ab cut", "abcdefg, 6, '', abcdef"})
  void cutEndsWithMark(String text, int max, String mark, String excerpt) {
    assertThat(Excerpt.cut(text, max, mark)).isEqualTo(excerpt);
  }

  @ParameterizedTest(name = "{0} in {1}: {2}")
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          TEXT               | MAX | EXCERPT
          bad interface eth7 | 18  | bad interface eth7
          bad interface eth7 | 17  | bad interface ...
          bad interface eth7 | 16  | bad ...
          interface          | 8   | inte ...
          """)
  void startEndsWithWholeWord(String text, int max, String excerpt) {
    assertThat(Excerpt.start(text, max)).isEqualTo(excerpt).hasSizeLessThanOrEqualTo(max);
  }

  @ParameterizedTest(name = "{0} in {1}: {2}")
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          LINES              | MAX | EXCERPT
          one/two/three four | 18  | one two three four
          one/two/three four | 17  | ... three four
          one/two/three four | 14  | ... three four
          one/two/three four | 13  | three four
          one/two/three four | 9   | three ...
          """)
  void lastLinesFitIntoLimit(String lines, int max, String excerpt) {
    assertThat(Excerpt.lastLines(List.of(lines.split("/")), max))
        .isEqualTo(excerpt)
        .hasSizeLessThanOrEqualTo(max);
  }
}
