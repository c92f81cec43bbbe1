package dev.mainstay.operator.backup.etcd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * etcd's programs.
 *
 * @param folder holds etcd, etcdctl and perhaps etcdutl
 * @param scratch their working directory
 */
public record Programs(Path folder, Path scratch) {
  /** Older images of etcd 3.5 have no etcdutl, and their etcdctl can still restore. */
  public String restorer() {
    return Files.exists(folder.resolve("etcdutl")) ? "etcdutl" : "etcdctl";
  }

  ChildProcess start(
      String program, String title, List<String> arguments, String input, Duration limit)
      throws IOException {
    var command = new ArrayList<String>();
    command.add(folder.resolve(program).toString());
    command.addAll(arguments);
    return new ChildProcess(title, command, scratch, input, limit);
  }
}
