package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.etcd.Entry;
import dev.mainstay.operator.backup.etcd.Etcdctl;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  private static final Entry SAVED = new Entry("/a\n", 5, 2, "x", 1);

  @Test
  void comparesOnlyKeysThatWereNotChangedSince() throws Exception {
    assertThat(compare(11, SAVED)).isEqualTo(1);
    assertThat(compare(11, new Entry("/a\n", 11, 3, "y", 1))).isZero();
    assertThat(compare(11)).isZero();
  }

  @Test
  void namesTheKeyAndTheDifference() {
    assertThatThrownBy(() -> compare(11, new Entry("/a\n", 10, 2, "x", 1)))
        .hasMessageContaining("/a\\x0a has mod_revision 5 instead of 10");
    assertThatThrownBy(() -> compare(11, new Entry("/a\n", 5, 3, "x", 1)))
        .hasMessageContaining("version 2 instead of 3");
    assertThatThrownBy(() -> compare(11, new Entry("/a\n", 5, 2, "y", 1)))
        .hasMessageContaining("another value");
  }

  @Test
  void refusesWhatNoLaterWriteExplains() {
    assertThatThrownBy(() -> compare(10)).hasMessageContaining("only in the snapshot");
    assertThatThrownBy(() -> compare(9, SAVED)).hasMessageContaining("has only reached 9");
  }

  private static int compare(long liveRevision, Entry... live) throws BackupException {
    return Comparison.compare(List.of(SAVED), 10, new Etcdctl.Read(liveRevision, List.of(live)));
  }
}
