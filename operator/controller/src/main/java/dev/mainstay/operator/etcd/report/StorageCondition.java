package dev.mainstay.operator.etcd.report;

import dev.mainstay.operator.etcd.quorum.Concern;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.Storage;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.safety.Defragmentation;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EtcdReason;
import java.util.List;
import java.util.function.Predicate;

/** The condition StorageHealthy: warns before a database file reaches the limit of etcd. */
record StorageCondition(TopologyView view) {

  static ConditionResult of(TopologyView view) {
    return new StorageCondition(view).line();
  }

  private ConditionResult line() {
    if (view.findings().stream().allMatch(f -> f.status() == null)) {
      return MemberConditions.notObserved("No member reported its status.");
    }
    if (any(Storage::critical)) {
      return unhealthy(
          EtcdReason.QUOTA_CRITICAL,
          "%s: the database has reached %d %% of its quota; at 100 %% etcd refuses writes. "
                  .formatted(titles(Storage::critical), Storage.CRITICAL_PERCENT)
              + ifSafe("Compact and defragment now, or raise --quota-backend-bytes.")
              + assumption(Storage::critical));
    }
    if (view.troubles().has(Concern.QUOTA_HIGH) && any(Storage::high)) {
      return unhealthy(
          EtcdReason.QUOTA_HIGH,
          "%s: the database has reached %d %% of its quota. "
                  .formatted(titles(Storage::high), Storage.HIGH_PERCENT)
              + ifSafe("Defragment, or raise --quota-backend-bytes.")
              + assumption(Storage::high));
    }
    if (view.troubles().has(Concern.FRAGMENTED) && any(Storage::fragmented)) {
      return unhealthy(
          EtcdReason.FRAGMENTED,
          "%s: free pages have reached %d %% of the database file, and %d MiB. "
                  .formatted(
                      titles(Storage::fragmented),
                      Storage.FRAGMENTED_PERCENT,
                      Storage.FRAGMENTED_MIB)
              + ifSafe("Defragment, followers first."));
    }
    if (any(Storage::quotaUnknown)) {
      return new ConditionResult(
          ConditionStatus.UNKNOWN,
          EtcdReason.QUOTA_UNKNOWN,
          "%s: the quota is not known. %s A larger file gets no warning."
              .formatted(titles(Storage::quotaUnknown), Storage.ASSUMPTION));
    }
    return new ConditionResult(
        ConditionStatus.TRUE,
        EtcdReason.WITHIN_QUOTA,
        "Every member that answers uses less than %d %% of its quota."
            .formatted(Storage.HIGH_PERCENT));
  }

  private String ifSafe(String advice) {
    return Defragmentation.warning(view.findings()).orElse(advice);
  }

  private String assumption(Predicate<Storage> limit) {
    return any(limit.and(Storage::quotaUnknown)) ? " " + Storage.ASSUMPTION : "";
  }

  private static ConditionResult unhealthy(EtcdReason reason, String message) {
    return new ConditionResult(ConditionStatus.FALSE, reason, message);
  }

  private boolean any(Predicate<Storage> limit) {
    return !over(limit).isEmpty();
  }

  private String titles(Predicate<Storage> limit) {
    return MemberResult.titles(over(limit));
  }

  private List<MemberResult> over(Predicate<Storage> limit) {
    return view.findings().stream().filter(f -> view.storage(f).filter(limit).isPresent()).toList();
  }
}
