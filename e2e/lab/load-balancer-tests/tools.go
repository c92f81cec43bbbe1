//go:build tools

// Package lab names Kubernetes' own end-to-end tests, their runner, and the program in their pods.
package lab

import (
	_ "github.com/onsi/ginkgo/v2/ginkgo"
	_ "k8s.io/kubernetes/test/e2e"
	_ "k8s.io/kubernetes/test/images/agnhost"
)
