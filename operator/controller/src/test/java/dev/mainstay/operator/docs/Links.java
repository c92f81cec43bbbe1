package dev.mainstay.operator.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds links, and resolves them as GitHub does. Links to other sites are not followed. */
final class Links {
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern CODE_SPAN = Pattern.compile("`[^`]*`");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+)$");

  /** Keeps the old links to a renamed heading working. */
  private static final Pattern EXPLICIT_ANCHOR = Pattern.compile("(?m)^<a id=\"([^\"]+)\"></a>$");

  /** What precedes the target of an inline link, a link definition and an HTML link. */
  private static final Pattern LINK =
      Pattern.compile("(?m)(?:]\\(|^\\[[^]\\n]+]: +|\\b(?:href|src)=\")([^\\s)\"]+)");

  private static final Pattern OTHER_SITE = Pattern.compile("^[a-z]+:");
  private static final Pattern PAGE_NAME = Pattern.compile("[\\w:./-]*\\.md\\b(?:#[\\w-]+)?");
  private static final Pattern JOINED_LITERALS = Pattern.compile("\"\\s*\\+\\s*\"");

  private Links() {}

  /** Targets of the links and images in a Markdown text, without examples in code. */
  static List<String> inPage(String markdown) {
    String prose = CODE_SPAN.matcher(withoutCodeBlocks(markdown)).replaceAll("");
    return LINK.matcher(prose).results().map(m -> m.group(1)).filter(Links::isLocal).toList();
  }

  /** Pages that a source file names, also in a string that is continued on the next line. */
  static List<String> inSource(String source) {
    String text = JOINED_LITERALS.matcher(source).replaceAll("").replace("{{ $docs }}", "docs");
    return PAGE_NAME.matcher(text).results().map(m -> m.group()).filter(Links::isLocal).toList();
  }

  /** Whether the file exists, and has the section if the link names one. */
  static boolean resolves(Path from, String link) {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]);
    if (parts.length == 1) {
      return Files.exists(target);
    }
    return Files.isRegularFile(target) && anchors(read(target)).contains(parts[1]);
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  private static Set<String> anchors(String markdown) {
    Set<String> anchors = new HashSet<>();
    Map<String, Integer> seen = new HashMap<>();
    String prose = withoutCodeBlocks(markdown);
    EXPLICIT_ANCHOR.matcher(prose).results().forEach(m -> anchors.add(m.group(1)));
    for (var heading : HEADING.matcher(prose).results().toList()) {
      String words = heading.group(1).strip().toLowerCase(Locale.ROOT);
      String anchor = words.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
      int earlier = seen.merge(anchor, 1, Integer::sum) - 1;
      anchors.add(earlier == 0 ? anchor : anchor + "-" + earlier);
    }
    return anchors;
  }

  private static String withoutCodeBlocks(String markdown) {
    return CODE_BLOCK.matcher(markdown).replaceAll("");
  }

  private static boolean isLocal(String link) {
    return !OTHER_SITE.matcher(link).find();
  }
}
