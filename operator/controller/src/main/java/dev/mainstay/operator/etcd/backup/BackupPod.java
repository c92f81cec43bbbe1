package dev.mainstay.operator.etcd.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.backup.PodLayout;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.vrrp.dataplane.JavaCommand;
import dev.mainstay.operator.vrrp.dataplane.Operand;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the pod of a task. It has no API token. The container that reads the plain data parses
 * nothing but etcd's answers, and the one that talks to the store sees only encrypted files.
 *
 * <p>It uses the host's network like the operator, so it reaches what the operator has reached. The
 * throw-away etcd listens on no port.
 *
 * @param ipv6Only whether the pod's node has no IPv4 address
 * @param data where the node's member has its data; null if the pod is not to mount it
 */
public record BackupPod(
    BackupSettings settings,
    List<String> pullSecrets,
    ObjectMapper json,
    boolean ipv6Only,
    EtcdPod.@Nullable Data data) {
  static final String TASK = "mainstay.dev/task";
  static final String PROGRAMS = "programs";
  static final String TAKE = "take";
  static final String SEND = "send";

  private static final long NOBODY = 10098;
  private static final long MIB = 1 << 20;
  private static final String COPY = "mainstay-copy-programs";
  private static final String CERTIFICATES = "/certificates";

  /** The cache is from operator/images/train-backup.sh. An image may lack it. */
  private static final String OPTIONS =
      "-XX:+UseSerialGC -Xmx128m -XX:-UsePerfData -XX:AOTCache=/app/backup/mainstay-backup.aot -Xlog:aot=off";

  /** C2 costs more than it saves, except for encryption, which it makes a hundred times faster. */
  private static final String WITHOUT_C2 = " -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=3";

  /** The JDK connects only to the first address of a name, and by default that is an IPv4 one. */
  private static final String SYSTEM_ORDER = " -Djava.net.preferIPv6Addresses=system";

  /** The name is fixed, so that two leaders cannot start two pods. */
  public static String name(ObjectMeta topology) {
    return "mainstay-backup-" + Excerpt.cut(String.valueOf(topology.getUid()), 8);
  }

  /** Of the pod that runs beside a slow upload, and sends nothing. */
  public static String localName(ObjectMeta topology) {
    return name(topology) + "-local";
  }

  /** {@code etcdImage}: the image whose programs take and restore the snapshot. */
  public Pod of(ObjectMeta topology, EtcdTopologySpec spec, Task task, String etcdImage) {
    var pod =
        new PodSpecBuilder()
            .withNodeName(task.node())
            .withRestartPolicy("Never")
            .withActiveDeadlineSeconds(task.limit().toSeconds())
            .withTerminationGracePeriodSeconds(2L)
            .withHostNetwork(true)
            .withDnsPolicy("Default")
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withImagePullSecrets(pullSecrets.stream().map(LocalObjectReference::new).toList())
            .addNewToleration()
            .withOperator("Exists")
            .endToleration()
            // etcd's image may have no shell, so it gets a static program that copies its tools.
            .addToInitContainers(
                copier(
                    "copier",
                    settings.image(),
                    "/bin/cp",
                    "/usr/local/bin/" + COPY,
                    PodLayout.PROGRAMS),
                copier(
                    PROGRAMS,
                    etcdImage,
                    PodLayout.PROGRAMS + "/" + COPY,
                    PodLayout.PROGRAMS,
                    "etcd",
                    "etcdctl",
                    "etcdutl"))
            .addToVolumes(
                new VolumeBuilder()
                    .withName("programs")
                    .withNewEmptyDir()
                    .withMedium("Memory")
                    .withSizeLimit(new Quantity("256Mi"))
                    .endEmptyDir()
                    .build(),
                new VolumeBuilder().withName("scratch").withNewEmptyDir().endEmptyDir().build(),
                hostPath(
                    "backups", settings.folder(topology.getName(), spec), "DirectoryOrCreate"));
    Operand.setSeLinuxType(pod, settings.seLinuxType());
    ContainerBuilder take = take(topology, spec, task);
    credentials(pod, take, spec);
    if (spec.external() == null) {
      String keptKeys = BackupSettings.keptKeys(topology.getName(), spec);
      pod.addToVolumes(hostPath("kept-keys", keptKeys, "DirectoryOrCreate"));
      take.addToVolumeMounts(writable("kept-keys", PodLayout.KEPT_KEYS));
    }
    if (data != null) {
      pod.addToVolumes(hostPath("data", data.volume(), "Directory"));
      take.addToVolumeMounts(Operand.readOnly("data", PodLayout.DATA_ROOT + data.volume()))
          .addToEnv(Operand.env(PodLayout.DATA_PATH, data.directory().replace("$", "$$")));
    }
    String secret = task.secret();
    if (secret == null) {
      pod.addToContainers(take.build());
    } else {
      offsite(pod, take, task, secret);
    }
    return new PodBuilder()
        .withNewMetadata()
        .withName(name(topology))
        .withLabels(Map.of(Labels.NAME, Labels.MAINSTAY, Labels.COMPONENT, "backup"))
        .withAnnotations(Map.of(TASK, text(task)))
        .withOwnerReferences(
            new OwnerReference(
                "mainstay.dev/v1alpha1",
                null,
                true, // kubectl drain refuses a pod without a controller
                "EtcdTopology",
                topology.getName(),
                topology.getUid()))
        .endMetadata()
        .withSpec(pod.build())
        .build();
  }

  /** A request may not fit beside those of the workloads. Left out, it would equal the limit. */
  private static ResourceRequirements memoryLimit(long mebibytes) {
    return Operand.resources("0", "0", mebibytes + "Mi");
  }

  private static Container copier(String name, String image, String... command) {
    return Operand.container(name, image)
        .withCommand(command)
        .withSecurityContext(Operand.user(0).build())
        .withResources(memoryLimit(320))
        .withVolumeMounts(writable("programs", PodLayout.PROGRAMS))
        .build();
  }

  private ContainerBuilder take(ObjectMeta topology, EtcdTopologySpec spec, Task task) {
    long megabytes = task.takesBackup() ? task.databaseBytes() / MIB : 0;
    boolean anyOwner = spec.external() == null && settings.certificates().anyOwner();
    return program(TAKE, task)
        .addToEnv(Operand.env(PodLayout.HOST_PATH, settings.folder(topology.getName(), spec)))
        .withSecurityContext((anyOwner ? Operand.user(0, "DAC_OVERRIDE") : Operand.user(0)).build())
        .withResources(memoryLimit(768 + megabytes))
        .withVolumeMounts(
            Operand.readOnly("programs", PodLayout.PROGRAMS),
            writable("scratch", PodLayout.SCRATCH),
            writable("backups", PodLayout.BACKUPS));
  }

  private void credentials(PodSpecBuilder pod, ContainerBuilder take, EtcdTopologySpec spec) {
    EtcdTopologySpec.External external = spec.external();
    take.addToVolumeMounts(Operand.readOnly("certificates", CERTIFICATES));
    if (external != null) {
      pod.addToVolumes(secret("certificates", external.secretRef().name()));
      take.addToEnv(files("ca.crt", "tls.crt", "tls.key"));
      return;
    }
    BackupSettings.Certificates files = settings.certificates();
    pod.addToVolumes(
        hostPath("certificates", files.hostPath(), "Directory"),
        hostPath("kubernetes", "/etc/kubernetes", "DirectoryOrCreate"));
    take.addToEnv(Operand.field("NODE_NAME", "spec.nodeName"))
        .addToEnv(files(files.ca(), files.certificate(), files.key()))
        .addToVolumeMounts(Operand.readOnly("kubernetes", PodLayout.KUBERNETES));
  }

  private static EnvVar[] files(String ca, String certificate, String key) {
    return new EnvVar[] {
      Operand.env(PodLayout.CA, CERTIFICATES + "/" + ca),
      Operand.env(PodLayout.CERTIFICATE, CERTIFICATES + "/" + certificate),
      Operand.env(PodLayout.KEY, CERTIFICATES + "/" + key)
    };
  }

  private void offsite(PodSpecBuilder pod, ContainerBuilder take, Task task, String secret) {
    pod.addToVolumes(
            new VolumeBuilder().withName("outbox").withNewEmptyDir().endEmptyDir().build(),
            secret(
                "recipients",
                secret,
                new KeyToPathBuilder().withKey("recipients").withPath("recipients").build()),
            secret("store", secret))
        .addToInitContainers(
            take.addToVolumeMounts(
                    writable("outbox", PodLayout.OUTBOX),
                    Operand.readOnly("recipients", PodLayout.STORE))
                .build())
        .addToContainers(
            program(SEND, task)
                .withSecurityContext(Operand.user(NOBODY).build())
                .withResources(memoryLimit(384))
                .withVolumeMounts(
                    Operand.readOnly("outbox", PodLayout.OUTBOX),
                    Operand.readOnly("store", PodLayout.STORE))
                .build());
  }

  private ContainerBuilder program(String name, Task task) {
    return Operand.container(name, settings.image())
        .withCommand(
            JavaCommand.of(
                OPTIONS
                    + (task.secret() == null ? WITHOUT_C2 : "")
                    + (ipv6Only ? SYSTEM_ORDER : ""),
                "-cp",
                "/app/backup/mainstay-backup.jar",
                "dev.mainstay.operator.backup.runtime.BackupMain",
                name))
        .withEnv(
            // The kubelet would replace $(NAME) in the name of a member.
            Operand.env(PodLayout.ORDER, text(task.order()).replace("$", "$$")));
  }

  /** Optional: without the Secret of the store, the backup on the node is still taken. */
  private static Volume secret(String volume, String name, KeyToPath... keys) {
    return new VolumeBuilder()
        .withName(volume)
        .withNewSecret()
        .withSecretName(name)
        .withItems(keys)
        .withOptional(true)
        .endSecret()
        .build();
  }

  private static Volume hostPath(String volume, String path, String type) {
    return new VolumeBuilder().withName(volume).withNewHostPath(path, type).build();
  }

  private static VolumeMount writable(String volume, String path) {
    return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
  }

  private String text(Object value) {
    try {
      return json.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("records of texts and numbers can be written", e);
    }
  }
}
