package dev.mainstay.operator.status;

import dev.mainstay.operator.status.CertificateDate.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says which certificates expire and what to do, for the condition, Events and pages. Pure. */
public record CertificateReport(CertificateDates read, Layout layout, Instant now) {
  /** Leaves room for the remedy in an Event, which has 1 024 characters. */
  private static final int NAMED = 6;

  /** The condition CertificatesValid of an endpoint. No text changes from day to day. */
  public ConditionResult line() {
    List<CertificateDate> due = due();
    if (!due.isEmpty()) {
      return new ConditionResult(ConditionStatus.FALSE, reason(due), advice(due) + notChecked());
    }
    if (unreadable().isPresent()) {
      return ConditionResult.unknown(unreadable().get());
    }
    if (!read.anyServed()) {
      return ConditionResult.unknown(
          "No API server has presented its certificate. " + notChecked());
    }
    return new ConditionResult(
        ConditionStatus.TRUE,
        EndpointReason.VALID,
        "No certificate expires before %s among these: %s. %s"
            .formatted(
                byExpiry().getFirst().notAfter(),
                read.dates().stream().map(this::title).collect(Collectors.joining(", ")),
                notChecked()));
  }

  /** The same condition of an EtcdTopology; empty while nothing has to be renewed. */
  public Optional<ConditionResult> lineOfEtcd() {
    return Optional.of(due())
        .filter(due -> !due.isEmpty())
        .map(
            due ->
                new ConditionResult(
                    ConditionStatus.FALSE,
                    due.getFirst().expired(now) ? EtcdReason.EXPIRED : EtcdReason.EXPIRING,
                    advice(due).strip()))
        .or(
            () ->
                unreadable()
                    .map(
                        text ->
                            new ConditionResult(
                                ConditionStatus.UNKNOWN, EtcdReason.NOT_OBSERVED, text)));
  }

  /** Names a file that has no certificate in it. */
  public Optional<String> unreadable() {
    return read.dates().stream()
        .filter(date -> date.kind() == Kind.UNREADABLE_FILE)
        .findFirst()
        .map(
            date ->
                ("The %s cannot be read as a certificate, so the program that needs it may not"
                        + " start again. Run kubeadm certs check-expiration there, and put the file back.")
                    .formatted(title(date)));
  }

  private List<CertificateDate> due() {
    return byExpiry().stream().filter(date -> date.due(now)).toList();
  }

  private String advice(List<CertificateDate> due) {
    return due.stream().limit(NAMED).map(this::expiry).collect(Collectors.joining())
        + (due.size() > NAMED ? "The status page lists more. " : "")
        + due.stream().map(this::remedy).distinct().collect(Collectors.joining())
        + "See docs/maintenance.md#certificates. ";
  }

  /** For the top of a page; empty while nothing has to be renewed. */
  public Optional<String> warning() {
    ConditionResult line = line();
    boolean expired = line.reason() == EndpointReason.CERTIFICATE_EXPIRED;
    String headline =
        expired
            ? "CERTIFICATES HAVE EXPIRED, so new connections that need them fail. "
            : "CERTIFICATES EXPIRE SOON. ";
    return line.status() == ConditionStatus.FALSE
        ? Optional.of(headline + line.message())
        : Optional.empty();
  }

  /** All dates, for a terminal. */
  public String table() {
    if (read.equals(CertificateDates.NONE)) {
      return "This replica has not read any certificate yet.\n";
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("CERTIFICATE", "VALID UNTIL", ""));
    for (CertificateDate date : read.dates()) {
      String state = date.expired(now) ? "EXPIRED" : date.due(now) ? "EXPIRES SOON" : "";
      String until =
          date.kind() == Kind.UNREADABLE_FILE ? "not readable" : date.notAfter().toString();
      rows.add(List.of(title(date), until, state));
    }
    return TextTable.of(rows) + notChecked() + "\n";
  }

  private List<CertificateDate> byExpiry() {
    return read.dates().stream().sorted(Comparator.comparing(CertificateDate::notAfter)).toList();
  }

  /** A CA has a reason of its own, so that its year of warnings hides nothing more urgent. */
  private EndpointReason reason(List<CertificateDate> due) {
    if (due.getFirst().expired(now)) {
      return EndpointReason.CERTIFICATE_EXPIRED;
    }
    return due.stream().allMatch(date -> date.kind().authority())
        ? EndpointReason.AUTHORITY_EXPIRING
        : EndpointReason.CERTIFICATE_EXPIRING;
  }

  private String title(CertificateDate date) {
    return date.kind().title(date.place()) + (read.remembered(date) ? " (as last seen)" : "");
  }

  private String expiry(CertificateDate date) {
    return "The %s %s at %s. "
        .formatted(title(date), date.expired(now) ? "expired" : "expires", date.notAfter());
  }

  private String remedy(CertificateDate date) {
    if (date.kind().authority()) {
      return "Replace the CA; a renewal of the certificates does not extend it. ";
    }
    if (date.kind() == Kind.ETCD_CLIENT_IN_SECRET) {
      return "Put a new certificate into the Secret. ";
    }
    if (date.place().contains("/kubelet.conf")) {
      return "Let kubelet.conf name the kubelet's rotating certificate: kubeadm init phase"
          + " kubelet-finalize all. ";
    }
    String step =
        switch (layout) {
          case KUBEADM -> "run kubeadm certs renew all, and restart the control plane's pods";
          case K3S -> "run systemctl restart k3s";
          case RKE2 -> "run systemctl restart rke2-server";
          case OTHER ->
              "renew the certificates (with kubeadm: kubeadm certs renew all), and restart the"
                  + " control plane";
        };
    return "On one control-plane node at a time, " + step + ". ";
  }

  private String notChecked() {
    String silent =
        read.silent().isEmpty()
            ? ""
            : "the %s (no answer); "
                .formatted(Kind.API_SERVER.title(String.join(", ", read.silent())));
    List<String> unread =
        read.dates().stream()
            .filter(date -> date.kind() == Kind.API_SERVER)
            .map(CertificateDate::place)
            .filter(node -> read.dates().stream().noneMatch(date -> date.isFileOf(node)))
            .toList();
    if (read.dates().stream().anyMatch(date -> date.kind() == Kind.FILE)) {
      return "Not checked: %s%sthe kubelets' rotating certificates, and copies of kubeconfig files."
          .formatted(
              silent, unread.isEmpty() ? "" : "the files on " + String.join(", ", unread) + "; ");
    }
    String command =
        switch (layout) {
          case KUBEADM -> "kubeadm certs check-expiration";
          case K3S -> "k3s certificate check";
          case RKE2 -> "rke2 certificate check";
          case OTHER -> "your distribution's check (with kubeadm: kubeadm certs check-expiration)";
        };
    return ("Not checked: %sthe client certificates of API servers, controller managers, schedulers,"
            + " kubelets and administrators, the front proxy's, the files of other nodes,"
            + " and those of etcd's members (see the EtcdTopology for the served ones)."
            + " Run %s on each control-plane node.")
        .formatted(silent, command);
  }
}
