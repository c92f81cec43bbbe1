//go:build tools

// Package lab names MetalLB, which the benchmark measures beside Mainstay.
package lab

import (
	_ "go.universe.tf/metallb/controller"
	_ "go.universe.tf/metallb/speaker"
)
