package dev.mainstay.operator.etcd.recovery;

import static dev.mainstay.operator.etcd.recovery.KubeadmNode.ANY_MANIFEST;
import static dev.mainstay.operator.etcd.recovery.KubeadmNode.FIND_DATA;
import static dev.mainstay.operator.etcd.recovery.KubeadmNode.PARK;
import static dev.mainstay.operator.etcd.recovery.KubeadmNode.PARKED_MANIFEST;
import static dev.mainstay.operator.etcd.recovery.KubeadmNode.SET_ASIDE;
import static dev.mainstay.operator.etcd.recovery.KubeadmNode.START;

import dev.mainstay.operator.etcd.observe.EtcdTargets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps for a stacked etcd that kubeadm has set up. They need no API server, no etcd that
 * serves and no virtual IP. etcd's tools run in etcd's image, which may have no shell.
 *
 * <p>Each step checks that it runs on the right node, and that the one before it has succeeded. So
 * all of them can be pasted at once.
 */
final class KubeadmRecovery {
  private final Peer survivor;
  private final List<Peer> others;
  private final String etcdctl;

  private KubeadmRecovery(EtcdTargets targets, Peer survivor, List<Peer> others) {
    this.survivor = survivor;
    this.others = others;
    this.etcdctl =
        KubeadmNode.etcdctl(targets, Stream.concat(Stream.of(survivor), others.stream()).toList());
  }

  static List<Step> steps(EtcdTargets targets, Peer survivor, List<Peer> others) {
    var plan = new KubeadmRecovery(targets, survivor, others);
    List<Step> steps =
        new ArrayList<>(
            List.of(plan.stopOthers(), plan.stop(), plan.restore(), plan.start(), plan.empty()));
    others.forEach(other -> steps.add(plan.add(other)));
    steps.add(plan.reinstalled());
    steps.add(
        Step.of(
            "When all voters take part again, delete member.lost-* in etcd's data folder on each"
                + " node. It holds all Secrets."));
    return steps;
  }

  private Step stopOthers() {
    return Step.of(
        Procedure.STOP_OTHERS,
        ANY_MANIFEST,
        KubeadmNode.only(others, "the other nodes"),
        withoutQuorum(),
        FIND_DATA,
        "systemctl stop kubelet\n",
        PARK);
  }

  private Step stop() {
    return Step.of(
        on("stop etcd and the API server. This refuses while another node answers."),
        ANY_MANIFEST,
        onlySurvivor(),
        Step.alone(others),
        withoutQuorum(),
        FIND_DATA,
        PARK);
  }

  /** A static pod is the one way to run an image that needs nothing but the kubelet. */
  private Step restore() {
    return Step.of(
        on("make a cluster of one out of a copy of its data."),
        PARKED_MANIFEST,
        onlySurvivor(),
        """
        pod=mainstay-restore-$(date +%%s) name=$(flag name) url=$(flag initial-advertise-peer-urls)
        rm -rf "$data/restoring" "$data/restored"
        cat >$parked/$pod.yaml <<END
        apiVersion: v1
        kind: Pod
        metadata: {name: $pod, namespace: kube-system}
        spec:
          hostNetwork: true
          restartPolicy: Never
          volumes: [{name: data, hostPath: {path: "$data"}}]
          containers:
          - name: $pod
            image: ${ETCD_IMAGE:-$(sed -n 's/^ *image: //p' $yaml)}
            imagePullPolicy: IfNotPresent
            volumeMounts: [{name: data, mountPath: /data}]
            command: [%1$s, snapshot, restore, /data/member/snap/db, --data-dir=/data/restoring,
              "--name=$name", "--initial-cluster=$name=$url", "--initial-advertise-peer-urls=$url",
              --initial-cluster-token=$pod, %2$s]
        END
        trap 'rm -f $live/$pod.yaml' EXIT; mv $parked/$pod.yaml $live/
        echo "Waiting for the pod $pod."
        for _ in $(seq 300); do
          id=$(crictl ps -aq --state exited --name $pod); [ -z "$id" ] || break; sleep 2
        done
        [ -n "$id" ] || refuse "the pod $pod has not ended in 10 minutes. Read the kubelet's log."
        crictl inspect "$id" | grep -q '"exitCode": 0' || { crictl logs "$id" || true
          refuse "the restore failed. If the image has no %1$s, set ETCD_IMAGE to one that has."; }
        chown -R --reference="$data/member" "$data/restoring"
        mv "$data/restoring" "$data/restored"
        """
            .formatted(survivor.restoreTool(), String.join(", ", Procedure.RESTORE_FLAGS)));
  }

  /** The copy has the alarms of the old members, which would keep the new cluster from writing. */
  private Step start() {
    return Step.of(
        on(
            "start with the copy. Before this step you can still go back: move the files *.yaml"
                + " from /etc/kubernetes/mainstay-stopped to /etc/kubernetes/manifests on each"
                + " node, and start its kubelet."),
        PARKED_MANIFEST,
        onlySurvivor(),
        "[ -d \"$data/restored/member\" ] || refuse \"the step before has not succeeded.\"\n",
        Step.alone(others),
        SET_ASIDE,
        "mv \"$data/restored/member\" \"$data/\"; rm -r \"$data/restored\"\n",
        START,
        etcdctl,
        """
        for _ in $(seq 60); do if works; then break; fi; sleep 2; done
        ctl alarm disarm
        ctl member list -w table
        """);
  }

  /**
   * The node keeps its certificates, its manifests and its Node, and so its name and address. A
   * join with kubeadm would need the virtual IP. etcd wants to be told exactly the members of the
   * cluster, which are those that answer.
   */
  private Step empty() {
    return Step.of(
        Procedure.RETURN
            + " Then start it with empty data, as root on that node, and go on with its step below.",
        PARKED_MANIFEST,
        Step.ANSWERS,
        """
        own=$(flag initial-advertise-peer-urls) kubelet='' n=0; cluster=$(flag name)=$own,peer0=%s
        for url in %s; do
          at=$(echo "${url#*//}" | sed 's|:\\([0-9]*\\)$|/\\1|; s/[][]//g') n=$((n + 1))
          if [ "$url" = "$own" ]; then kubelet=${at%%/*}/10250
          elif answers "$at"; then cluster=$cluster,peer$n=$url; fi
        done
        [ -n "$kubelet" ] || refuse "this step is for the other nodes."
        answers %s || refuse "etcd on %s does not answer."
        sed -i -e '/--initial-cluster-state=/d' \\
          -e "s|^\\(.*--initial-cluster\\)=.*|\\1=$cluster\\n\\1-state=existing|" $yaml
        """
            .formatted(
                Shell.word(survivor.urls()),
                KubeadmNode.urls(others, " "),
                Step.peerPorts(List.of(survivor)),
                survivor.title()),
        SET_ASIDE,
        START,
        """
        systemctl start kubelet
        for _ in $(seq 60); do if answers "$kubelet"; then exit; fi; sleep 1; done
        refuse "the kubelet has not started in a minute. Read its log."
        """);
  }

  /** A voter that does not start would cost a cluster of one its quorum. A learner does not. */
  private Step add(Peer other) {
    return Step.of(
        on("add " + other.title() + " as a learner, and make it a voter when it has the data."),
        etcdctl,
        Step.ANSWERS,
        """
        works || refuse "etcd has no quorum here."
        url=%1$s
        listed() { ctl member list | grep -F " $url,"; }
        if listed | grep -q 'false$'; then echo "%2$s is a voter."; exit; fi
        answers %3$s/10250 || refuse "the kubelet of %2$s does not answer. Start it with empty data first."
        for _ in $(seq 120); do
          id=$(listed | cut -d, -f1)
          if [ -z "$id" ]; then ctl member add %4$s --learner --peer-urls="$url" || true
          elif ctl member promote "$id" 2>/dev/null; then exit; fi
          echo "Waiting for %2$s. It must have been started with empty data."; sleep 5
        done
        ctl member remove "$id"
        refuse "%2$s has not caught up in 10 minutes. Read its log with crictl, stop it, and empty it again."
        """
            .formatted(
                Shell.word(other.urls()), other.title(), other.host(), Shell.word(other.title())));
  }

  private Step reinstalled() {
    return Step.of(
        "A node that has lost its disk joins with kubeadm instead, once the cluster's endpoint"
            + " answers again. On "
            + survivor.title()
            + " run: kubeadm token create --print-join-command --certificate-key \"$(kubeadm init"
            + " phase upload-certs --upload-certs | tail -n 1)\". Run what it prints on that node,"
            + " with its old name and address: "
            + others.stream()
                .map(
                    p ->
                        "--node-name=%s --apiserver-advertise-address=%s"
                            .formatted(p.title(), p.host()))
                .collect(Collectors.joining(" or ")));
  }

  private String withoutQuorum() {
    return etcdctl + "if works; then refuse \"etcd has a quorum here.\"; fi\n";
  }

  private String on(String action) {
    return "On " + survivor.title() + ", as root, " + action;
  }

  private String onlySurvivor() {
    return KubeadmNode.only(List.of(survivor), survivor.title());
  }
}
