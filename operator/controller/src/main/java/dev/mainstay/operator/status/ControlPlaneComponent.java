package dev.mainstay.operator.status;

/** The programs of a control plane beside API server and etcd. One node with each is enough. */
public enum ControlPlaneComponent {
  SCHEDULER("kube-scheduler"),
  CONTROLLER_MANAGER("kube-controller-manager");

  private final String text;

  ControlPlaneComponent(String text) {
    this.text = text;
  }

  /** The name of the program, and of its container. */
  public String text() {
    return text;
  }
}
