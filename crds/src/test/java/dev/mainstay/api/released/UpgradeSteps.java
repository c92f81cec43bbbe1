package dev.mainstay.api.released;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The changelog's "Before you upgrade" for the next release, which names each deliberate break. */
record UpgradeSteps(String text) {
  /** ReleasedMetrics has the same pattern, because the two modules share no test code. */
  private static final Pattern SECTION =
      Pattern.compile(
          "(?ms)^## Unreleased$(?:(?!^## |^### Before you upgrade$).)*+^### Before you upgrade$(.*?)(?=^##|\\z)");

  static UpgradeSteps of(String changelog) {
    Matcher section = SECTION.matcher(changelog);
    return new UpgradeSteps(section.find() ? section.group(1) : "");
  }

  /** Those of {@link SchemaChange#breaks} that have no step. */
  List<String> unlistedFields(List<String> breaks) {
    return breaks.stream()
        .filter(line -> !names(line.substring(0, line.indexOf(':')).replace("$.", "")))
        .toList();
  }

  /** The lines of {@link CrdNames} that are lost, and have no step. */
  List<String> unlistedNames(List<String> released, List<String> current) {
    return released.stream()
        .filter(line -> !current.contains(line) && !names(CrdNames.nameIn(line)))
        .toList();
  }

  private boolean names(String name) {
    return text.contains("`" + name + "`");
  }
}
