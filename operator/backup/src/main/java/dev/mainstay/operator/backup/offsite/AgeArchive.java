package dev.mainstay.operator.backup.offsite;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import dev.mainstay.operator.backup.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Streams files through tar, gzip and age. No unencrypted byte is written to a disk. */
final class AgeArchive {
  /** A file of this name may be in any folder, and goes to the top of the archive. */
  static final String NOT_INCLUDED = "not-included.txt";

  private static final List<String> TAR =
      List.of(
          "tar",
          "--create",
          "--file=-",
          "--format=gnu", // ustar ends at 8 GiB
          "--owner=0",
          "--group=0",
          "--numeric-owner",
          "--dereference",
          "--hard-dereference",
          "--no-recursion",
          "--no-unquote",
          "--transform=s,.*/" + NOT_INCLUDED + "$," + NOT_INCLUDED + ",",
          // The kubelet would start the static pods as soon as they are unpacked in manifests/.
          "--transform=s,^manifests/,manifests.before/,");

  private AgeArchive() {}

  /** Writes {@code target}, which appears only when it is complete and was decrypted once. */
  static void write(Path folder, List<String> files, Recipients recipients, Path target)
      throws IOException {
    var partial = target.resolveSibling(".partial");
    try {
      // The private keys of the recipients are not in the cluster. This one exists for the check.
      var identity = new X25519KeyPairGenerator().generateKeyPair();
      var written = encrypt(folder, files, recipients, identity, partial);
      if (!written.equals(decrypt(partial, identity))) {
        throw new IOException("the decrypted file differs from the original");
      }
      // The sender runs as another user.
      Files.setPosixFilePermissions(partial, PosixFilePermissions.fromString("rw-r--r--"));
      Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (GeneralSecurityException e) {
      throw new IOException("age has failed: " + e.getMessage(), e);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Returns the SHA-256 of the unencrypted archive. */
  private static String encrypt(
      Path folder, List<String> files, Recipients recipients, KeyPair identity, Path target)
      throws IOException, GeneralSecurityException {
    var digest = Digests.sha256();
    var writers = new ArrayList<>(recipients.writers());
    writers.add(
        X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(
            new String(identity.getPublic().getEncoded(), UTF_8)));
    try (var file = Files.newOutputStream(target);
        var age =
            new StandardEncryptingChannelFactory()
                .newEncryptingChannel(Channels.newChannel(file), writers);
        var gzip = new FastGzip(Channels.newOutputStream(age))) {
      tar(folder, files, new DigestOutputStream(gzip, digest));
    }
    return Digests.hex(digest);
  }

  /**
   * The default level takes nearly twice as long, and saves only another eighth. zstd would halve
   * the size, but tar needs a program for it that a machine may lack on the day of a restore.
   */
  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, 1 << 16);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  private static String decrypt(Path file, KeyPair identity)
      throws IOException, GeneralSecurityException {
    var reader =
        X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(
            new String(identity.getPrivate().getEncoded(), UTF_8));
    try (var channel = Files.newByteChannel(file);
        var age =
            new StandardDecryptingChannelFactory().newDecryptingChannel(channel, List.of(reader));
        var gzip = new GZIPInputStream(Channels.newInputStream(age), 1 << 16)) {
      return Digests.sha256(gzip);
    }
  }

  private static void tar(Path folder, List<String> files, OutputStream out) throws IOException {
    var command = new ArrayList<>(TAR);
    command.add("--");
    command.addAll(files);
    var builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().remove("TAR_OPTIONS");
    var tar = builder.start();
    try (var archive = tar.getInputStream()) {
      var errors = new FutureTask<>(() -> beginning(tar.getErrorStream()));
      Thread.ofPlatform().daemon().start(errors);
      archive.transferTo(out);
      if (tar.waitFor() != 0) {
        throw new IOException("tar exited with status " + tar.exitValue() + ": " + errors.get());
      }
    } catch (ExecutionException e) {
      throw new IOException("tar has failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while tar was running");
    } finally {
      tar.destroyForcibly();
    }
  }

  /** Reads the whole stream, because tar would block on a full pipe. */
  private static String beginning(InputStream in) throws IOException {
    try (in) {
      var text = new String(in.readNBytes(300), UTF_8).strip();
      in.transferTo(OutputStream.nullOutputStream());
      return text;
    }
  }
}
