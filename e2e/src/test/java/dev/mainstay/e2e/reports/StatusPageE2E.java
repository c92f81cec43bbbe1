package dev.mainstay.e2e.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.Checks;
import dev.mainstay.e2e.lab.RequiresDocker;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status page in Chromium. */
@RequiresDocker
@Tag("whole")
class StatusPageE2E {
  /** Shows the page in a frame of this width, and writes into its title what it looks like. */
  private static final String FRAME =
      """
      <!doctype html><meta charset="utf-8"><title></title>
      <iframe width="WIDTH" height="900" srcdoc="PAGE"></iframe>
      <script>
        onload = () => {
          const page = document.querySelector('iframe').contentWindow;
          const root = page.document.documentElement;
          document.title = [root.scrollWidth, page.getComputedStyle(page.document.body).color,
              page.performance.getEntriesByType('resource').length,
              page.document.querySelectorAll('.node').length].join('; ');
        };
      </script>
      """;

  private static final Pattern TITLE =
      Pattern.compile("<title>(\\d+); (.*); (\\d+); (\\d+)</title>");

  @ParameterizedTest(name = "{0} pixels wide, dark: {1}")
  @CsvSource({
    "360, false, 'rgb(0, 0, 0)'",
    "360, true, 'rgb(255, 255, 255)'",
    "1280, true, 'rgb(255, 255, 255)'"
  })
  void pageFitsAndLoadsNothing(int width, boolean dark, String text) throws IOException {
    // When
    String shown =
        Checks.browser(FRAME.replace("WIDTH", String.valueOf(width)).replace("PAGE", page()), dark);

    // Then
    Matcher title = TITLE.matcher(shown);
    assertThat(title.find()).as(shown).isTrue();
    assertThat(Integer.parseInt(title.group(1)))
        .as("width of the content")
        .isLessThanOrEqualTo(width);
    assertThat(title.group(2)).as("colour of the text").isEqualTo(text);
    assertThat(title.group(3)).as("files from other servers").isEqualTo("0");
    assertThat(title.group(4)).as("nodes").isEqualTo("3");
  }

  /** The page that the operator's tests compare with. Here it is the value of an attribute. */
  private static String page() throws IOException {
    return Files.readString(
            Checkout.root().resolve("operator/golden/page/browser/holder-died.html"))
        .replace("&", "&amp;")
        .replace("\"", "&quot;");
  }
}
