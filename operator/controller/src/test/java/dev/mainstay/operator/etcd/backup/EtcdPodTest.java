package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdPodTest {
  private static final String POD =
      """
      metadata:
        annotations: {kubernetes.io/config.mirror: a}
        ownerReferences: [{kind: Node, name: cp-1}]
      spec:
        nodeName: cp-1
        containers:
        - name: etcd
          image: etcd:1
          command: [etcd, COMMAND]
          args: [ARGS]
          volumeMounts:
          - {name: disk, mountPath: /a/}
          - {name: other, mountPath: /a/b}
          - {name: memory, mountPath: /a/memory}
          - {name: disk, mountPath: /sub, subPath: etcd}
          - {name: disk, mountPath: /expr, subPathExpr: $(NAME)}
        volumes:
        - {name: memory, emptyDir: {}}
        - {name: disk, hostPath: {path: /disk/}}
        - {name: other, hostPath: {path: /other}}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      useHeadersInDisplayName = true,
      textBlock =
          """
          COMMAND              ; ARGS             ; VOLUME     ; DIRECTORY
          --data-dir=/a        ; ''               ; /disk      ; /disk
          --name=a             ; --data-dir, /a/  ; /disk      ; /disk
          --data-dir=/a        ; -data-dir=/a/b/c ; /other     ; /other/c
          --data-dir=/a/bc     ; ''               ; /disk      ; /disk/bc
          --data-dir=/a/b/../c ; ''               ; /disk      ; /disk/c
          --data-dir=/sub/c    ; ''               ; /disk/etcd ; /disk/etcd/c
          --data-dir=/expr     ; ''               ;            ;
          --data-dir=/a/memory ; ''               ;            ;
          --data-dir=/none     ; ''               ;            ;
          --data-dir=a         ; ''               ;            ;
          --data-dir           ; ''               ;            ;
          --config-file=/a/c   ; ''               ;            ;
          """)
  void findsTheDataDirectoryOnTheNode(
      String command, String args, String volume, String directory) {
    // Given
    Pod pod =
        new KubernetesSerialization()
            .unmarshal(POD.replace("COMMAND", command).replace("ARGS", args), Pod.class);

    // When, Then
    assertThat(EtcdPod.of(pod, "cp-1"))
        .contains(
            new EtcdPod("etcd:1", volume == null ? null : new EtcdPod.Data(volume, directory)));
  }
}
