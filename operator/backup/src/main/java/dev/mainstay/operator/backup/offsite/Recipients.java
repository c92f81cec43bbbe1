package dev.mainstay.operator.backup.offsite;

import static dev.mainstay.operator.protocol.backup.BackupFailure.Cause.OFFSITE_FAILED;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import dev.mainstay.operator.backup.BackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The age public keys to which every file is encrypted. No message repeats the Secret's text,
 * because somebody may have put a private key there.
 *
 * @param keys sorted and without duplicates, so that their order does not change a digest
 */
record Recipients(List<String> keys) {
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final Pattern PUBLIC_KEY = Pattern.compile("age1[a-z0-9]{58}");
  private static final String REMEDY =
      " Put the output of `age-keygen -y key.txt` there, which begins with age1.";

  static Recipients read(Path store) throws BackupException {
    var lines = text(store.resolve("recipients")).lines().toList();
    var keys = new TreeSet<String>();
    for (int i = 0; i < lines.size(); i++) {
      var line = lines.get(i);
      var where = "Line " + (i + 1) + " of recipients in the off-site Secret ";
      if (line.toUpperCase(Locale.ROOT).contains("AGE-SECRET-KEY-")
          || line.contains("PRIVATE KEY-----")) {
        throw failure(
            where + "has a private key. Remove it, and keep a new key outside the cluster.");
      }
      var words = WORD.matcher(line.replaceFirst("#.*", ""));
      while (words.find()) {
        if (words.group().startsWith("ssh-")) {
          throw failure(where + "has an ssh key, but only age keys are supported.");
        }
        if (words.group().startsWith("age1pq1")) {
          throw failure(
              where
                  + "has a post-quantum key, but only X25519 keys are supported. Move key.txt"
                  + " away, and generate another key with `age-keygen -pq=false -o key.txt`.");
        }
        if (!isPublicKey(words.group())) {
          throw failure(where + "is not an age X25519 public key.");
        }
        keys.add(words.group());
      }
    }
    if (keys.isEmpty()) {
      throw failure("The key recipients of the off-site Secret has no public key.");
    }
    return new Recipients(List.copyOf(keys));
  }

  List<RecipientStanzaWriter> writers() throws GeneralSecurityException {
    var writers = new ArrayList<RecipientStanzaWriter>();
    for (var key : keys) {
      writers.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(key));
    }
    return writers;
  }

  private static boolean isPublicKey(String word) {
    if (!PUBLIC_KEY.matcher(word).matches()) {
      return false;
    }
    try {
      X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(word);
      return true;
    } catch (GeneralSecurityException | RuntimeException e) {
      return false;
    }
  }

  private static String text(Path file) throws BackupException {
    try {
      // Editors on Windows begin a file with a byte order mark.
      return new String(Files.readAllBytes(file), UTF_8).replace("\uFEFF", "");
    } catch (NoSuchFileException e) {
      throw failure(
          "The off-site Secret is missing or has no key recipients. Create it in Mainstay's"
              + " namespace with that key.");
    } catch (IOException e) {
      throw failure("The key recipients of the off-site Secret cannot be read: " + e + ".");
    }
  }

  private static BackupException failure(String message) {
    return new BackupException(OFFSITE_FAILED, message + REMEDY);
  }
}
