package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.folder.BackupFolder;
import dev.mainstay.operator.backup.folder.BackupInfo;
import dev.mainstay.operator.backup.folder.SafeText;
import dev.mainstay.operator.protocol.backup.BackupFailure.Cause;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;

/** Saves one snapshot, has it proven, and keeps it. */
final class NewBackup {
  private static final Pattern IMAGE_TAG =
      Pattern.compile("(?m)^[ -]*image: \\S*apiserver[^\\s:]*:(v\\d+\\.\\d+\\.\\d+)");

  private final Pod pod;
  private final BackupOrder order;
  private final BackupFolder folder;

  NewBackup(Pod pod, BackupOrder order, BackupFolder folder) {
    this.pod = pod;
    this.order = order;
    this.folder = folder;
  }

  Proof.Result make(BackupOrder.Snapshot from, NodeKeys keys) throws BackupException {
    var member = SafeText.name(from.member());
    try {
      var source = pod.member(from.url());
      var status = source.status();
      requireCluster(from.url(), status.clusterId());

      var witness = pod.member(from.witnessUrl());
      var before = witness.count(0);
      requireCluster(from.witnessUrl(), before.clusterId());
      // After a linearizable read, the source has applied everything that the witness has counted.
      source.count(0);
      var space = new DiskSpaceCheck(pod, order, folder);
      var room = space.makeRoom(status.databaseBytes());

      var slot = folder.freeSlot(pod.clock().instant(), order.node());
      var draft = folder.draft(slot.name());
      pod.log().accept("Saving " + slot.name() + " from member " + member);
      long start = pod.nanoTime().getAsLong();
      source.save(draft, pod.limits().saveOf(status.databaseBytes()));
      long saveMillis = pod.millisSince(start);
      long bytes = Files.size(draft);
      // Hashed before the proof, so that damage after the proof cannot get a matching digest.
      var sha256 = pod.programs().sha256(draft, pod.limits().restoreOf(bytes));
      pod.log().accept("Saved " + bytes + " bytes in " + saveMillis + " ms");

      var proof = new Proof(pod, witness, before).prove(draft, bytes, from.compareWith());
      var backup =
          new ProvenBackup(
              slot.name(),
              slot.time().toString(),
              member,
              proof.revision(),
              proof.keys(),
              bytes,
              sha256,
              saveMillis,
              proof.restoreMillis(),
              proof.proveMillis(),
              proof.keysCompared());
      folder.keep(
          new BackupInfo(
              backup,
              order.node(),
              status.clusterId(),
              status.version(),
              SafeText.members(order.members()),
              keys.fingerprints(),
              kubernetesVersion(),
              order.requested(),
              true));
      pod.log()
          .accept("Kept " + slot.name() + " after comparing " + proof.keysCompared() + " keys");
      folder.prune(slot.name(), space.retention());
      space.unmarkIfReplaced(room, slot.name());
      space.limitHistory(bytes);
      return proof;
    } catch (IOException e) {
      throw DiskSpaceCheck.explain(
          pod, Cause.SAVE_FAILED, "A snapshot of member " + member + " cannot be saved", e);
    }
  }

  private void requireCluster(String url, String clusterId) throws BackupException {
    if (!clusterId.equals(order.clusterId())) {
      throw new BackupException(
          Cause.SAVE_FAILED,
          "The member at "
              + url
              + " belongs to cluster "
              + clusterId
              + " instead of "
              + order.clusterId()
              + ". Check the client URLs of the members.");
    }
  }

  /** With this, the restore script notices a backup from before an upgrade. */
  private String kubernetesVersion() {
    try {
      var tag =
          IMAGE_TAG.matcher(
              Files.readString(
                  pod.folders().kubernetes().resolve("manifests/kube-apiserver.yaml")));
      return tag.find() ? tag.group(1) : "";
    } catch (IOException e) {
      pod.log().accept("The backup has no kubernetes-version: " + e);
      return "";
    }
  }
}
