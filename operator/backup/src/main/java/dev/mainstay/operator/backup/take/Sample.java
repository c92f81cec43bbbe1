package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.etcd.Etcdctl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Chooses the keys that are compared, and how many of them are read at once. */
final class Sample {
  static final int MAX_KEYS = 1000;

  /** Limits one answer of etcd, and all values that a live member is asked for. */
  static final long MAX_BYTES = 32 << 20;

  private static final int MAX_PAGE = 50_000;

  /** By default, etcd allows 128 operations in a transaction. Each batch costs two processes. */
  private static final int MAX_BATCH = 125;

  /** Keeps a request below etcd's limit of 1.5 MiB if keys are very long. */
  private static final int MAX_REQUEST_BYTES = 512 << 10;

  private Sample() {}

  /** Pages through all keys of the copy, and returns evenly spread ones in batches. */
  static List<List<String>> batches(Etcdctl copy, Etcdctl.Count count, long bytes)
      throws IOException {
    // etcd loads the values of a page even if only the keys are asked for.
    long fitting = MAX_BYTES / Math.max(1, bytes / Math.max(1, count.keys()));
    int pageSize = Math.clamp(fitting, 1, MAX_PAGE);
    long wanted = Math.min(MAX_KEYS, count.keys());
    var keys = new ArrayList<String>();
    var from = "\0";
    long index = 0;
    while (keys.size() < wanted) {
      var page = copy.keys(from, pageSize, count.revision());
      if (page.isEmpty()) {
        throw new IOException("the copy lists only " + index + " of its " + count.keys() + " keys");
      }
      for (var key : page) {
        if (keys.size() < wanted && index == keys.size() * count.keys() / wanted) {
          keys.add(key);
        }
        index++;
      }
      from = page.getLast() + "\0";
    }
    int longest = keys.stream().mapToInt(String::length).max().orElse(1);
    return deal(keys, Math.clamp(Math.min(fitting, MAX_REQUEST_BYTES / longest), 1, MAX_BATCH));
  }

  /** Each batch spans all keys, so the sample stays spread if it ends early at the byte limit. */
  private static List<List<String>> deal(List<String> keys, int batchSize) {
    int count = Math.ceilDiv(keys.size(), batchSize);
    var batches = new ArrayList<List<String>>();
    for (int i = 0; i < keys.size(); i++) {
      if (i < count) {
        batches.add(new ArrayList<>());
      }
      batches.get(i % count).add(keys.get(i));
    }
    return batches;
  }
}
