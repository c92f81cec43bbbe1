package dev.mainstay.operator.protocol.backup;

/** The variables and folders of a backup pod. */
public final class PodLayout {
  /** Variable with the {@link BackupOrder}. */
  public static final String ORDER = "MAINSTAY_ORDER";

  /** Variables with the paths of etcd's CA, and of the client's certificate and key. */
  public static final String CA = "MAINSTAY_ETCD_CA";

  public static final String CERTIFICATE = "MAINSTAY_ETCD_CERTIFICATE";
  public static final String KEY = "MAINSTAY_ETCD_KEY";

  /** Variable with the path that {@link #BACKUPS} has on the node, for messages. */
  public static final String HOST_PATH = "MAINSTAY_HOST_PATH";

  /** Variable with the path of etcd's data directory on the node; not set if it is not mounted. */
  public static final String DATA_PATH = "MAINSTAY_ETCD_DATA";

  /** The volume with etcd's data is mounted below this, at the path that it has on the node. */
  public static final String DATA_ROOT = "/etcd-host";

  /** The node's folder with the backups. */
  public static final String BACKUPS = "/backups";

  /** etcd, etcdctl and, if the image has it, etcdutl, copied from etcd's image. */
  public static final String PROGRAMS = "/programs";

  /** On the node's disk, for the data of the throw-away etcd. */
  public static final String SCRATCH = "/scratch";

  /** Encrypted files, which {@code take} writes and {@code send} reads. */
  public static final String OUTBOX = "/outbox";

  /** The node's /etc/kubernetes, read-only. Only with a stacked etcd. */
  public static final String KUBERNETES = "/host/etc/kubernetes";

  /**
   * The Secret of the off-site store: {@code take} sees only its key recipients. The folder is
   * empty if the Secret is missing.
   */
  public static final String STORE = "/store";

  /** The encryption configurations that the backups need. Only with a stacked etcd. */
  public static final String KEPT_KEYS = "/kept-keys";

  private PodLayout() {}
}
