package dev.mainstay.operator.etcd.report;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Transition;
import dev.mainstay.api.v1alpha1.MemberStatus;
import dev.mainstay.api.v1alpha1.PlannedAction;
import dev.mainstay.api.v1alpha1.QuorumStatus;
import dev.mainstay.operator.etcd.backup.BackupLine;
import dev.mainstay.operator.etcd.drain.GuardLines;
import dev.mainstay.operator.etcd.quorum.RestoreRecord;
import dev.mainstay.operator.status.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Shows the reports as text for a terminal, most urgent facts first. Every line ends with a line
 * feed.
 */
public final class EtcdPage {
  private static final int LAST_REPAIRS = 3;

  private final StringBuilder out = new StringBuilder();

  private EtcdPage() {}

  public static String of(List<EtcdReport> reports) {
    var page = new EtcdPage();
    for (EtcdReport report : reports) {
      page.head(report);
      EtcdTopologyStatus status = report.status();
      page.numbers(status);
      page.members(orEmpty(status.members()));
      page.troubles(status);
      page.advice(status);
      if (report.spacePlan() != null) {
        page.line("FULL DATABASE  " + report.spacePlan().summary() + "\n");
      }
      page.history(orEmpty(status.history()));
    }
    return page.out.toString();
  }

  private void head(EtcdReport report) {
    EtcdTopologyStatus status = report.status();
    line(
        "etcd %s: %s"
            .formatted(
                report.topology().isEmpty() ? "(no EtcdTopology)" : report.topology(),
                new EtcdFigures(status).stateText()));
    line(Objects.requireNonNullElse(status.summary(), ""));
    line(
        "Observed by %s%s."
            .formatted(
                report.observedBy(),
                report.ageSeconds() == null
                    ? ", nothing yet"
                    : String.format(
                        Locale.ROOT,
                        " %.1f s ago%s",
                        report.ageSeconds(),
                        report.stale() ? ": STALE" : "")));
    line("");
  }

  private void numbers(EtcdTopologyStatus status) {
    QuorumStatus quorum = status.quorum();
    if (quorum != null) {
      line(
          "TOLERANCE %s (voter failures that etcd tolerates now)"
              .formatted(new EtcdFigures(status).toleranceText()));
      Integer upper = quorum.faultToleranceUpper();
      if (quorum.unknown() > 0 && upper != null && upper >= 0) {
        line("          %d if all voters in an unknown state are healthy".formatted(upper));
      }
      line("          %d when all voters are healthy".formatted(quorum.faultToleranceNominal()));
      line(
          "QUORUM    %s, %d required, %d unknown, %s"
              .formatted(
                  Objects.requireNonNullElse(status.quorumText(), "?"),
                  quorum.required(),
                  quorum.unknown(),
                  quorum.precision()));
      line("PROVEN    %s".formatted(Objects.requireNonNullElse(quorum.lastProvenTime(), "never")));
    }
    if (status.leader() != null) {
      line(
          "LEADER    %s since %s"
              .formatted(
                  firstOf(
                      status.leader().node(), status.leader().name(), status.leader().memberId()),
                  status.leader().since()));
    }
    if (status.disruption() != null) {
      line("SAFE      %s".formatted(status.disruption().message()));
    }
    GuardLines.of(status.drainGuard()).forEach(text -> line("DRAINS    " + text));
    if (status.repairs() != null) {
      status.repairs().actions().reversed().stream()
          .limit(LAST_REPAIRS)
          .forEach(r -> line("REPAIR    %s %s: %s".formatted(r.time(), r.result(), r.message())));
    }
    if (status.backup() != null) {
      line("BACKUP    " + BackupLine.of(status.backup()));
    }
    if (status.restore() != null) {
      line("RESTORE   " + RestoreRecord.describe(status.restore()));
    }
    line("");
  }

  private void members(List<MemberStatus> members) {
    if (members.isEmpty()) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("MEMBER", "ROLE", "HEALTH", "SINCE", "IF LOST", "SAFE", "MESSAGE"));
    for (MemberStatus m : members) {
      rows.add(
          List.of(
              firstOf(m.node(), m.name(), m.id()),
              m.role().name(),
              m.health().name(),
              m.lastTransitionTime(),
              m.ifLost().name(),
              m.safeToDisrupt() ? "yes" : "no",
              Objects.requireNonNullElse(m.message(), "")));
    }
    table(rows);
    line("");
  }

  /** Lists the conditions that do not have their good value. */
  private void troubles(EtcdTopologyStatus status) {
    List<List<String>> rows =
        orEmpty(status.conditions()).stream()
            .filter(EtcdPage::bad)
            .map(c -> List.of(c.type() + "=" + c.status(), c.reason(), c.message()))
            .toList();
    if (!rows.isEmpty()) {
      table(rows);
      line("");
    }
  }

  private static boolean bad(Condition condition) {
    String good =
        switch (condition.type()) {
          case "Stalled", "Reconciling", "Paused" -> "False";
          default -> "True";
        };
    return !condition.status().equals(good);
  }

  /** The recommended repairs, with commands that can be copied. */
  private void advice(EtcdTopologyStatus status) {
    List<PlannedAction> actions = orEmpty(status.plannedActions());
    for (PlannedAction action : actions) {
      line(
          "RECOMMENDED %s %s: %s"
              .formatted(
                  action.type(), firstOf(action.member(), action.memberId(), ""), action.why()));
      if (action.command() != null) {
        line("  " + action.command());
      }
      orEmpty(action.blockedBy())
          .forEach(b -> line("  blocked by %s: %s".formatted(b.gate(), b.message())));
    }
    if (!actions.isEmpty()) {
      line("");
    }
  }

  private void history(List<Transition> history) {
    for (Transition t : history.reversed()) {
      line("%s  %s -> %s  %s".formatted(t.time(), t.from(), t.to(), t.reason()));
    }
  }

  private void table(List<List<String>> rows) {
    out.append(TextTable.of(rows));
  }

  private static String firstOf(@Nullable String a, @Nullable String b, String otherwise) {
    return a != null ? a : b != null ? b : otherwise;
  }

  private static <T> List<T> orEmpty(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }

  private void line(String text) {
    out.append(text).append('\n');
  }
}
