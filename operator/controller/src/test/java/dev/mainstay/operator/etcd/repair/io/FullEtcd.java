package dev.mainstay.operator.etcd.repair.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.observe.InstantEtcd;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Three members with the alarm NOSPACE and a quota of 100 MiB. cp-1 leads. It fails the test at a
 * harmful call.
 */
final class FullEtcd extends InstantEtcd {
  /** The calls that changed something, or tried to. */
  final List<String> changes = new ArrayList<>();

  final Set<Long> alarms = new HashSet<>();
  final Set<Long> down = new HashSet<>();
  final Set<Long> noRoom = new HashSet<>();

  /** By member that the kubelet stops during a defragmentation, how the call ends. */
  final Map<Long, EtcdCallException> stopped = new HashMap<>();

  /** Members that are still being defragmented. */
  final Set<Long> busy = new HashSet<>();

  /** The version of cp-3. */
  String version = "3.6.5";

  long quotaMib = 100;
  long dataMib = 30;
  long leader = 1;
  boolean tellsQuota = true;
  boolean corrupt;

  /** Whether a defragmentation takes longer than its caller waits. */
  boolean slow;

  /** How many of the next compactions and disarms are lost. */
  int drops;

  private final Map<Long, Long> fileMib = new HashMap<>();
  private long inUseMib;

  FullEtcd() {
    super(3);
    fill();
  }

  void fill() {
    inUseMib = 100;
    fileMib.putAll(Map.of(1L, 100L, 2L, 100L, 3L, 100L));
    alarms.addAll(List.of(1L, 3L));
    changes.clear();
  }

  @Override
  public long revision(URI url, Duration timeout) throws EtcdCallException {
    timeOutIf(down.contains(id(url)) || busy.contains(id(url)));
    return 1;
  }

  @Override
  public MemberStatus status(URI url, Duration timeout) {
    long id = id(url);
    List<String> errors = new ArrayList<>(corrupt ? List.of("alarm:CORRUPT") : List.of());
    alarms.forEach(member -> errors.add("memberID:" + member + " alarm:NOSPACE"));
    var space =
        new Space(
            fileMib.getOrDefault(id, 0L) << 20, inUseMib << 20, tellsQuota ? quotaMib << 20 : 0);
    return new MemberStatus(
        0xC1, id, id == 3 ? version : "3.6.5", leader, 7, 100, false, errors, 100, space);
  }

  @Override
  public void compact(URI url, long revision, Duration timeout) throws EtcdCallException {
    changeAll("compact");
    inUseMib = dataMib;
  }

  @Override
  public void defragment(URI url, Duration timeout) throws EtcdCallException {
    assertWell();
    assertThat(inUseMib).as("data to copy").isLessThan(quotaMib * 8 / 10);
    assertThat(changes).doesNotContain("cp-" + id(url));
    changes.add("cp-" + id(url));
    if (stopped.containsKey(id(url))) {
      throw stopped.get(id(url));
    }
    if (!noRoom.contains(id(url))) {
      fileMib.put(id(url), inUseMib);
    } else if (!slow) {
      throw new EtcdCallException(Failure.ERROR, "no space left on device", null);
    }
    timeOutIf(slow && busy.add(id(url)));
  }

  @Override
  public void disarmNoSpace(URI url, long member, Duration timeout) throws EtcdCallException {
    assertThat(fileMib.values()).allMatch(size -> size < quotaMib * 8 / 10);
    changeAll("disarm");
    alarms.remove(member);
  }

  /** Such a step has several calls, and is listed once. */
  private void changeAll(String step) throws EtcdCallException {
    assertWell();
    timeOutIf(drops-- > 0);
    if (changes.isEmpty() || !changes.getLast().equals(step)) {
      changes.add(step);
    }
  }

  private void assertWell() {
    assertThat(alarms).as("NOSPACE").isNotEmpty();
    assertThat(corrupt).as("CORRUPT").isFalse();
    assertThat(down).as("members that are down").isEmpty();
    assertThat(busy).as("members that are being defragmented").isEmpty();
  }

  private static void timeOutIf(boolean silent) throws EtcdCallException {
    if (silent) {
      throw new EtcdCallException(Failure.TIMEOUT, "no answer in time", null);
    }
  }
}
