package dev.mainstay.operator.etcd.backup.io;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** The requests that backups send to the Kubernetes API. */
public interface BackupPods {
  Optional<Pod> get(String name);

  /** Returns why the API server has refused the pod; empty if it exists now. */
  Optional<String> create(Pod pod);

  /** Deletes the pod at once, also if its node is down. */
  void delete(Pod pod);

  /** The image of etcd's static pod on a node; empty if there is none. */
  Optional<String> etcdImage(String node);
}
