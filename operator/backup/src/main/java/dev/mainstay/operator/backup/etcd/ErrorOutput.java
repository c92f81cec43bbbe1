package dev.mainstay.operator.backup.etcd;

import java.util.regex.Pattern;

/** Picks the line that explains a failure from the error output of one of etcd's programs. */
final class ErrorOutput {
  private static final int MAX_LENGTH = 300;
  private static final Pattern LOGGED_ERROR = Pattern.compile("\"error\": ?\"(.*?)(?<!\\\\)\"");

  private String last = "";
  private String fatal = "";
  private String logged = "";

  synchronized void add(String line) {
    if (line.isBlank()) {
      return;
    }
    last = line.strip();
    var error = LOGGED_ERROR.matcher(last);
    if (error.find()) {
      logged = error.group(1);
    }
    // A stack trace or a usage text may follow the line with the cause.
    if (last.startsWith("Error:") || last.startsWith("panic:") || last.startsWith("fatal error:")) {
      fatal = last;
    }
  }

  synchronized String summary() {
    // After a failed connection, only the log says why the deadline has passed.
    if (!logged.isEmpty() && (fatal.isEmpty() || fatal.endsWith("deadline exceeded"))) {
      return shorten(logged);
    }
    return last.isEmpty() ? "no error output" : shorten(fatal.isEmpty() ? last : fatal);
  }

  /** Go puts the cause at the end of an error, so the middle is left out. */
  private static String shorten(String line) {
    return line.length() <= MAX_LENGTH
        ? line
        : line.substring(0, MAX_LENGTH / 3)
            + "..."
            + line.substring(line.length() - MAX_LENGTH * 2 / 3);
  }
}
