# Another version of Kubernetes, laid over the lab's own images. etcd, Helm and crictl stay as they are.
FROM mainstay/lab-go:dev AS build
ARG VERSION
WORKDIR /src
COPY build.sh main.go ./
RUN sh build.sh "$VERSION" && rm -rf /root/go/pkg /root/.cache

FROM mainstay/lab-pods:dev AS pods
COPY --from=build /out/kubernetes /usr/local/bin/
COPY --from=build /out/kubernetes.version /etc/lab/

FROM mainstay/lab-node:dev AS node
COPY --from=build /out/kubernetes /usr/local/bin/
COPY --from=build /out/kubernetes.version /etc/lab/
COPY pods.tar /var/lib/lab/images/
COPY adapt.sh /tmp/
RUN sh /tmp/adapt.sh && rm /tmp/adapt.sh
