package dev.mainstay.operator.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Every link in a page, a message or an alert leads to a file and a section that exist. */
class DocLinksTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path README = ROOT.resolve("README.md");
  private static final Path INDEX = ROOT.resolve("docs/README.md");
  private static final Set<String> NOT_SOURCES = Set.of(".git", "target", "dist");

  /** The sources of everything that gets into a cluster. */
  private static final List<String> PRODUCT =
      List.of(
          "crds/src/main",
          "operator/protocol/src/main",
          "operator/agent/src/main",
          "operator/controller/src/main",
          "operator/images/Dockerfile",
          "operator/images/dataplane",
          "helm",
          "gitops");

  private record Link(Path file, String target) {}

  @Test
  void linksInPagesResolve() throws IOException {
    // When
    List<Link> links =
        files(ROOT).stream()
            .filter(DocLinksTest::isPage)
            .flatMap(page -> Links.inPage(Links.read(page)).stream().map(to -> new Link(page, to)))
            .toList();

    // Then
    assertThat(links).hasSizeGreaterThan(100);
    assertThat(links).filteredOn(link -> !Links.resolves(link.file(), link.target())).isEmpty();
  }

  /** A message is read outside the checkout, where only the full path says what is meant. */
  @Test
  void messagesAndAlertsNameExistingPagesByTheirPath() throws IOException {
    // When
    List<Link> links = new ArrayList<>();
    for (String part : PRODUCT) {
      for (Path file : files(ROOT.resolve(part))) {
        if (!isPage(file)) {
          Links.inSource(Links.read(file)).forEach(to -> links.add(new Link(file, to)));
        }
      }
    }

    // Then
    assertThat(links).hasSizeGreaterThan(30);
    assertThat(links).filteredOn(link -> !link.target().startsWith("docs/")).isEmpty();
    assertThat(links).filteredOn(link -> !Links.resolves(README, link.target())).isEmpty();
  }

  @Test
  void indexLinksToEveryPage() throws IOException {
    // Given
    List<Path> pages = files(ROOT.resolve("docs")).stream().filter(DocLinksTest::isPage).toList();

    // When
    List<Path> linked =
        Links.inPage(Links.read(INDEX)).stream().map(INDEX::resolveSibling).toList();

    // Then
    assertThat(pages).filteredOn(page -> !linked.contains(page)).containsExactly(INDEX);
    assertThat(Links.inPage(Links.read(README))).contains("docs/README.md");
  }

  @Test
  void manualHasAtMostSixtyThousandWords() throws IOException {
    // Given
    List<Path> pages = new ArrayList<>(files(ROOT.resolve("docs")));
    pages.addAll(List.of(README, ROOT.resolve("CHANGELOG.md"), ROOT.resolve("CONTRIBUTING.md")));

    // When
    int words =
        pages.stream()
            .filter(DocLinksTest::isPage)
            .mapToInt(page -> Links.read(page).strip().split("\\s+", -1).length)
            .sum();

    // Then
    assertThat(words).as("words of the manual; say each thing once").isBetween(1, 60_000);
  }

  private static boolean isPage(Path file) {
    return file.toString().endsWith(".md");
  }

  private static List<Path> files(Path start) throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        start,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return NOT_SOURCES.contains(String.valueOf(folder.getFileName()))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            found.add(file);
            return FileVisitResult.CONTINUE;
          }
        });
    return found;
  }
}
