package dev.mainstay.operator.backup.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mainstay.operator.backup.folder.DiskSpace;
import dev.mainstay.operator.backup.offsite.Sender;
import dev.mainstay.operator.backup.take.BackupRun;
import dev.mainstay.operator.backup.take.DataDirectory;
import dev.mainstay.operator.backup.take.Pod;
import dev.mainstay.operator.protocol.backup.BackupFailure;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.PodLayout;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.backup.TakeResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The program of a backup pod: {@code take} or {@code send}. It exits with 0 whenever it has
 * written a result, so that the next container starts and the operator learns the cause.
 */
public final class BackupMain {
  private static final Path TERMINATION_LOG = Path.of("/dev/termination-log");

  private BackupMain() {}

  public static void main(String[] args) throws IOException {
    System.exit(run(List.of(args), System.getenv(), TERMINATION_LOG));
  }

  static int run(List<String> args, Map<String, String> environment, Path resultFile)
      throws IOException {
    byte[] result;
    if (args.equals(List.of("take"))) {
      result = Messages.encode(take(environment));
    } else if (args.equals(List.of("send"))) {
      result = Messages.encode(send(environment));
    } else {
      System.err.println("Usage: BackupMain take|send");
      return 2;
    }
    System.out.println("Result: " + new String(result, UTF_8));
    Files.write(resultFile, result);
    return 0;
  }

  private static TakeResult take(Map<String, String> environment) {
    try {
      var order = order(environment);
      return new BackupRun(pod(environment), order).run();
    } catch (IOException | RuntimeException | VirtualMachineError | LinkageError e) {
      return new TakeResult(
          unexpected(Cause.SAVE_FAILED, e),
          null,
          0,
          null,
          null,
          null,
          null,
          null,
          false,
          false,
          null,
          null,
          false,
          null,
          null,
          null);
    }
  }

  private static SendResult send(Map<String, String> environment) {
    try {
      return Sender.send(
          order(environment),
          Path.of(PodLayout.OUTBOX),
          Path.of(PodLayout.STORE),
          Clock.systemUTC());
    } catch (IOException | RuntimeException | VirtualMachineError | LinkageError e) {
      return new SendResult(null, 0, unexpected(Cause.OFFSITE_FAILED, e));
    }
  }

  private static BackupOrder order(Map<String, String> environment) throws IOException {
    try {
      return Messages.order(environment.getOrDefault(PodLayout.ORDER, ""));
    } catch (IOException e) {
      throw new IOException(
          PodLayout.ORDER + " does not contain a backup request: " + e.getMessage(), e);
    }
  }

  private static Pod pod(Map<String, String> environment) {
    var folders =
        new Pod.Folders(
            Path.of(PodLayout.BACKUPS),
            environment.getOrDefault(PodLayout.HOST_PATH, PodLayout.BACKUPS),
            Path.of(PodLayout.PROGRAMS),
            Path.of(PodLayout.SCRATCH),
            Path.of(PodLayout.KUBERNETES),
            Path.of(PodLayout.STORE),
            Path.of(PodLayout.OUTBOX),
            new DataDirectory(
                Path.of(PodLayout.DATA_ROOT), environment.getOrDefault(PodLayout.DATA_PATH, "")),
            Path.of(PodLayout.KEPT_KEYS));
    var tlsFlags = new ArrayList<String>();
    Map.of("--cacert=", PodLayout.CA, "--cert=", PodLayout.CERTIFICATE, "--key=", PodLayout.KEY)
        .forEach(
            (flag, variable) -> {
              var path = environment.getOrDefault(variable, "");
              if (!path.isEmpty()) {
                tlsFlags.add(flag + path);
              }
            });
    return new Pod(
        folders,
        tlsFlags,
        Pod.Limits.DEFAULT,
        DiskSpace::of,
        Clock.systemUTC(),
        System::nanoTime,
        System.out::println);
  }

  private static BackupFailure unexpected(Cause cause, Throwable error) {
    error.printStackTrace(System.out);
    return new BackupFailure(cause, "Unexpected error. Report it as a bug: " + error);
  }
}
