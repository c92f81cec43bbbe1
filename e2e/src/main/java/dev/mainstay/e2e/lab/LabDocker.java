package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.testcontainers.DockerClientFactory;

/** The Docker operations that the lab needs, each with a time limit. Safe for concurrent use. */
final class LabDocker {
  /** {@code MAINSTAY_KUBERNETES} selects a version that {@code setup.sh kubernetes} has built. */
  static final String NODE_IMAGE =
      "mainstay/lab-node:" + System.getenv().getOrDefault("MAINSTAY_KUBERNETES", "dev");

  /** Debian with the programs of the static pods, such as etcd. */
  static final String PODS_IMAGE = "mainstay/lab-pods:dev";

  /** Prometheus from Debian. */
  static final String PROMETHEUS_IMAGE = "mainstay/lab-prometheus:dev";

  private LabDocker() {}

  /** Returns the client of Testcontainers, which finds the engine and its API version. */
  static DockerClient client() {
    return DockerClientFactory.lazyClient();
  }

  /**
   * Runs a command in a container as root. After {@code limit} the command itself is ended, too.
   */
  static ExecResult exec(String containerId, Duration limit, List<String> command) {
    List<String> bounded = new ArrayList<>(List.of("timeout", "-k", "2"));
    bounded.add(String.valueOf(Math.max(1, limit.toSeconds())));
    bounded.addAll(command);
    return execPlain(containerId, limit.plusSeconds(5), bounded);
  }

  /**
   * Like {@link #exec}, but without a second process that has the command in its own command line.
   */
  static ExecResult execPlain(String containerId, Duration limit, List<String> command) {
    var output = new Output();
    try (output) {
      String id =
          client()
              .execCreateCmd(containerId)
              .withAttachStdout(true)
              .withAttachStderr(true)
              .withCmd(command.toArray(String[]::new))
              .exec()
              .getId();
      client().execStartCmd(id).exec(output);
      if (!output.awaitCompletion(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        return output.result(124);
      }
      Long code = client().inspectExecCmd(id).exec().getExitCodeLong();
      return output.result(code == null ? 125 : code.intValue());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while a command ran: " + command, e);
    } catch (IOException e) {
      throw new LabException("Docker's answer broke off: " + command, e);
    } catch (DockerException e) {
      return new ExecResult(126, "", String.valueOf(e.getMessage()));
    }
  }

  /** Writes a file with mode 0644 into a running or stopped container. */
  static void write(String containerId, String path, String content) {
    write(containerId, Map.of(path, content));
  }

  /** Writes several files, by their paths, with one request. */
  static void write(String containerId, Map<String, String> files) {
    List<Packed> packed = new ArrayList<>();
    files.forEach(
        (path, content) -> {
          byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
          packed.add(new Packed(path, bytes.length, new ByteArrayInputStream(bytes)));
        });
    Path archive = archive(packed);
    send(containerId, archive);
    delete(archive);
  }

  /** Copies a file of any size into a folder of a container. */
  static void copy(String containerId, Path file, String folder) {
    Path archive = archive(file, folder + "/" + file.getFileName());
    try {
      send(containerId, archive);
    } finally {
      delete(archive);
    }
  }

  /** Unpacks an archive in a running or stopped container. Docker cannot write to tmpfs mounts. */
  static void send(String containerId, Path archive) {
    try (InputStream in = Files.newInputStream(archive)) {
      client()
          .copyArchiveToContainerCmd(containerId)
          .withRemotePath("/")
          .withTarInputStream(in)
          .exec();
    } catch (IOException e) {
      throw new LabException("cannot copy files to container " + containerId, e);
    }
  }

  private record Packed(String path, long size, InputStream content) {}

  private static Path archive(Path file, String path) {
    try (InputStream in = Files.newInputStream(file)) {
      return archive(List.of(new Packed(path, Files.size(file), in)));
    } catch (IOException e) {
      throw new LabException("cannot read " + file, e);
    }
  }

  private static Path archive(List<Packed> files) {
    try {
      Path file = Files.createTempFile("mainstay-lab", ".tar");
      try (OutputStream out = Files.newOutputStream(file);
          var tar = new TarArchiveOutputStream(out)) {
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        for (Packed packed : files) {
          var entry = new TarArchiveEntry(packed.path().substring(1));
          entry.setSize(packed.size());
          tar.putArchiveEntry(entry);
          packed.content().transferTo(tar);
          tar.closeArchiveEntry();
        }
      }
      return file;
    } catch (IOException e) {
      throw new LabException("cannot pack " + files.stream().map(Packed::path).toList(), e);
    }
  }

  static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new LabException("cannot delete " + file, e);
    }
  }

  /**
   * Saves one image of the engine as an archive that unpacks to {@code path}; see {@link #send}.
   */
  static Path saveImage(String image, String path) {
    Path file = null;
    try (InputStream in = client().saveImageCmd(image).exec()) {
      file = Files.createTempFile("mainstay-image", ".tar");
      Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
      return archive(file, path);
    } catch (NotFoundException e) {
      throw new LabException(
          "Docker has no image %s. Build it first: bash e2e/lab/setup.sh [images|kube-vip|peers|etcd-previous]"
              .formatted(image),
          e);
    } catch (IOException e) {
      throw new LabException("cannot save image " + image, e);
    } finally {
      if (file != null) {
        delete(file);
      }
    }
  }

  /** Returns the last lines that the first process of a running or stopped container wrote. */
  static ExecResult logs(String containerId, int lines) {
    var output = new Output();
    try (output) {
      client()
          .logContainerCmd(containerId)
          .withStdOut(true)
          .withStdErr(true)
          .withTail(lines)
          .exec(output)
          .awaitCompletion(5, TimeUnit.SECONDS);
    } catch (IOException e) {
      return new ExecResult(1, "", "Docker's answer broke off: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return output.result(0);
  }

  static boolean hasImage(String image) {
    try {
      client().inspectImageCmd(image).exec();
      return true;
    } catch (NotFoundException e) {
      return false;
    }
  }

  /** Whether the container is running and not frozen. */
  static boolean running(String containerId) {
    ContainerState state = client().inspectContainerCmd(containerId).exec().getState();
    return Boolean.TRUE.equals(state.getRunning()) && !Boolean.TRUE.equals(state.getPaused());
  }

  /** Removes a container with its volumes. Does nothing if it does not exist. */
  static void remove(String containerId) {
    try {
      client().removeContainerCmd(containerId).withForce(true).withRemoveVolumes(true).exec();
    } catch (NotFoundException e) {
      // The container is already removed.
    }
  }
}
