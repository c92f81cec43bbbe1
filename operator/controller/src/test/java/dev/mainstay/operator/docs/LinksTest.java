package dev.mainstay.operator.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that {@link DocLinksTest} can fail. */
class LinksTest {
  @TempDir Path folder;

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          LINK,                     RESOLVES
          page.md,                  true
          gone.md,                  false
          gone.md#steps,            false
          page.md#files-in-runlock, true
          page.md#steps-1,          true
          page.md#steps-2,          false
          page.md#comment,          false
          page.md#old-name,         true
          page.md#example,          false
          '#steps',                 true
          '#Steps',                 false
          """)
  void linkNeedsItsFileAndSection(String link, boolean resolves) throws IOException {
    // Given
    Path page =
        Files.writeString(
            folder.resolve("page.md"),
            """
            # Files in `/run/lock`
            ## Steps
            ```sh
            # comment
            <a id="example"></a>
            ```
            <a id="old-name"></a>

            ## Steps
            """);

    // When
    boolean result = Links.resolves(page, link);

    // Then
    assertThat(result).isEqualTo(resolves);
  }

  @Test
  void findsEveryKindOfLinkInAPage() {
    // When
    List<String> links =
        Links.inPage(
            """
            [`a`](a.md#x), ![b](b.png), <img src="c.svg">, [site](https://example.com), `[no](no.md)`

            [d]: d.md
            """);

    // Then
    assertThat(links).containsExactly("a.md#x", "b.png", "c.svg", "d.md");
  }

  @Test
  void findsPagesInMessagesAndAlerts() {
    // When
    List<String> links =
        Links.inSource(
            """
            "See docs/"
                + "a.md#x. Or (b.md), or https://example.com/c.md."
            runbook_url: {{ $docs }}/alerts.md#y
            """);

    // Then
    assertThat(links).containsExactly("docs/a.md#x", "b.md", "docs/alerts.md#y");
  }
}
