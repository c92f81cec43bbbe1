# The index of what can be done here; the work is in the scripts under e2e/lab and in Maven.
SHELL := bash
LAB := e2e/lab
.DEFAULT_GOAL := help
.PHONY: help images check-push push push-chart bundle manifest release test test-scenarios test-vm test-network-managers test-bond test-arm64 test-load-balancers e2e-all e2e-status e2e-version chaos fuzz verify demo bench bench-clients bench-maintenance bench-failover bench-partial-failures bench-throughput bench-scale bench-etcd bench-backup bench-services bench-leases bench-idle lab lab-up lab-down clean-lab

help: ## show this list
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / {printf "  make %-22s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

images: ## build the image that a cluster needs; Docker is enough, and no lab is set up
	@bash $(LAB)/preflight.sh image && bash $(LAB)/setup.sh engine && bash $(LAB)/setup.sh base && bash $(LAB)/package.sh

check-push:
	@bash operator/images/push.sh --check "$(REGISTRY)" $(TAG)

push: check-push images ## push it and print the helm command: make push REGISTRY=registry.example.com [TAG=...] [PLATFORM=linux/amd64]
	@bash operator/images/push.sh "$(REGISTRY)" $(TAG)

push-chart: ## push the chart that make release wrote: make push-chart REGISTRY=ghcr.io/example
	@bash operator/images/push-chart.sh "$(REGISTRY)"

bundle: images ## write it into a file, for nodes that reach no registry
	@bash operator/images/bundle.sh

manifest: ## write two files for kubectl, with Helm and no cluster: make manifest IMAGE=registry.example.com/mainstay:1.2.3 VIRTUAL_IP=192.0.2.100 [VALUES=...] [DIRECTORY=dist/manifests]
	@bash operator/images/manifest.sh "$$IMAGE" "$$VIRTUAL_IP" "$$VALUES" "$$DIRECTORY"

release: ## write image, chart, CRDs, manifests and lists into dist/: make release VERSION=1.2.3 REGISTRY=ghcr.io/example
	@bash operator/images/release.sh "$(VERSION)" "$(REGISTRY)"

test: ## set this machine up; linters, all tests without a cluster, and the main story in a real cluster (SKIP=verify if make verify has just passed)
	@bash $(LAB)/test.sh $(if $(filter verify,$(SKIP)),--verified)

test-scenarios: ## the other quick scenarios in real clusters; CI runs them after make test
	@bash $(LAB)/test.sh --scenarios

test-vm: ## one node in an emulated Debian 13 with systemd, cgroup v2 and AppArmor, as a user who is not root
	@bash $(LAB)/vm.sh

test-network-managers: images ## the data plane beside systemd-networkd with netplan, and beside NetworkManager (ARGS=networkd-advised runs one case)
	@bash $(LAB)/hosts.sh network-managers $(ARGS)

test-bond: images ## the data plane on a VLAN of a bond, in the emulated machine of test-vm
	@bash $(LAB)/hosts.sh bond

test-arm64: ## build the image for arm64 and start its programs; on amd64 this needs qemu-user (NO_AOT=1 skips the slow training)
	@bash $(LAB)/setup.sh engine && bash $(LAB)/base-arm64.sh
	@$(MAKE) images PLATFORM=linux/arm64
	@bash $(LAB)/hosts.sh arm64

test-load-balancers: ## Kubernetes' own tests for load balancers against an AddressPool; about 20 minutes, and the first time 15 more to build them (ARGS="UDP|from pods" runs those that match)
	@bash $(LAB)/prepare.sh load-balancer-tests && bash $(LAB)/main.sh dev.mainstay.e2e.upstream.LoadBalancerTestsMain '$(ARGS)'

e2e-all: ## every e2e, in parts of at most 30 minutes; hours, goes on where it was stopped (PART=name runs one of e2e/parts.txt)
	@bash $(LAB)/parts.sh $(PART)

e2e-status: ## show which parts of e2e-all have passed on this code
	@bash $(LAB)/parts.sh --table

e2e-version: ## a new cluster, a node kill, a power loss and Helm 3 and 4 with another Kubernetes: make e2e-version KUBERNETES=1.31.14
	@bash $(LAB)/prepare.sh && bash $(LAB)/setup.sh kubernetes "$(KUBERNETES)" && bash $(LAB)/setup.sh helm4
	@MAINSTAY_KUBERNETES="$(KUBERNETES)" MAINSTAY_E2E=required \
		bash $(LAB)/run.sh ./mvnw -B -ntp -pl e2e -am verify -De2e.left-out= -Dit.test=VersionsE2E \
		-Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false

chaos: ## overlapping random faults under load, with all features on: make chaos SEED=1 MINUTES=30 (SEED=1,2,3,4 runs each on one cluster)
	@bash $(LAB)/prepare.sh test-tools && bash $(LAB)/main.sh dev.mainstay.e2e.chaos.ChaosMain '$(or $(SEED),1)' '$(or $(MINUTES),30)'

fuzz: ## random input for Mainstay's own parsers, two minutes for each target: make fuzz [TARGET=Http] [DURATION=120]
	@bash $(LAB)/fuzz.sh '$(or $(DURATION),120)' $(TARGET)

verify: ## format, linters, and the tests that need no Docker
	@bash $(LAB)/test.sh --verify

demo: ## a three-node cluster with Mainstay; the holder of the virtual IP is killed; shows how long a watch, new connections and a Service waited
	@bash $(LAB)/prepare.sh && bash $(LAB)/main.sh dev.mainstay.e2e.demo.DemoMain

bench: ## the fault table of Mainstay and the footprint of operator and node agent, also with 5 000 Nodes; about 35 minutes (ARGS=--anew to measure again)
	@bash $(LAB)/prepare.sh && bash $(LAB)/main.sh dev.mainstay.e2e.bench.BenchMain $(ARGS)

bench-clients: ## how long watches, kubelet and kube-proxy do not work after a fault, beside two peers; over an hour, goes on where it was stopped (ARGS="--rows mainstay-balanced")
	@bash $(LAB)/prepare.sh peers && bash $(LAB)/main.sh dev.mainstay.e2e.bench.BenchMain --preset clients $(ARGS)

bench-maintenance: ## which writes fail in drains, a rolling reboot, the restarts of an upgrade and the replacement of nodes, beside two peers; goes on where it was stopped (ARGS="--rows mainstay-balanced")
	@bash $(LAB)/prepare.sh peers && bash $(LAB)/main.sh dev.mainstay.e2e.bench.BenchMain --preset maintenance $(ARGS)

bench-failover: ## how long new connections fail: every profile with 10 runs, every peer with 5; two hours and more, goes on where it was stopped (ARGS="--minutes 20")
	@bash $(LAB)/prepare.sh peers && bash $(LAB)/main.sh dev.mainstay.e2e.bench.BenchMain --preset failover $(ARGS)

bench-partial-failures: ## how long requests fail while one node half works, beside kube-vip; about 40 minutes, goes on where it was stopped (ARGS="--rows firewall")
	@bash $(LAB)/prepare.sh kube-vip && bash $(LAB)/main.sh dev.mainstay.e2e.bench.BenchMain --preset partial-failures $(ARGS)

bench-throughput: ## what HAProxy in the path costs, and what it carries; about 15 minutes
	@bash $(LAB)/prepare.sh && bash $(LAB)/main.sh dev.mainstay.e2e.bench.ThroughputMain $(ARGS)

bench-scale: ## what paused readers, quiet watches, and thousands of addresses and sockets cost the holder; about 8 minutes
	@bash $(LAB)/prepare.sh && bash $(LAB)/main.sh dev.mainstay.e2e.bench.ScaleMain

bench-etcd: ## how soon EtcdTopology tells of a lost member, 10 kills, and a soak; about 35 minutes
	@bash $(LAB)/prepare.sh && bash $(LAB)/main.sh dev.mainstay.e2e.bench.EtcdBenchMain $(ARGS)

bench-backup: ## exports of a namespace, verified backups, and restores of all three members, with 100 MB and with 1 GB, and their cost beside the last release; about an hour (ARGS=5 for fewer backups, ARGS="--rows export")
	@bash $(LAB)/prepare.sh test-tools && bash $(LAB)/previous.sh && bash $(LAB)/main.sh dev.mainstay.e2e.bench.BackupBenchMain $(ARGS)

bench-services: ## failover, start and cost of Services of type LoadBalancer, beside kube-vip and MetalLB; over an hour, goes on where it was stopped (ARGS="--rows power,no-api --runs 3")
	@bash $(LAB)/prepare.sh service-peers && bash $(LAB)/main.sh dev.mainstay.e2e.bench.services.ServicesBenchMain $(ARGS)

bench-leases: ## how long a Deployment waits for a dead node's scheduler or controller manager
	@bash $(LAB)/prepare.sh && bash $(LAB)/main.sh dev.mainstay.e2e.bench.LeasesBenchMain

bench-idle: ## CPU and memory of every provider while nothing happens, beside kube-apiserver, and with two intervals of backups; about 75 minutes (ARGS="--settle 30 --measure 60")
	@bash $(LAB)/prepare.sh peers && bash $(LAB)/main.sh dev.mainstay.e2e.bench.IdleMain $(ARGS)

lab: ## Docker engine, base image, the lab's node image, and the programs that tests use
	@bash $(LAB)/setup.sh all

lab-up: ## start a three-node kubeadm cluster named dev, or attach to it, and print its KUBECONFIG
	@bash $(LAB)/preflight.sh lab && bash $(LAB)/setup.sh engine && bash $(LAB)/setup.sh nodes && bash $(LAB)/lab.sh up

lab-down: ## remove the cluster named dev
	@bash $(LAB)/lab.sh down

clean-lab: ## remove all lab clusters of this engine and the images that make lab built
	@bash $(LAB)/clean.sh
