//go:build tools

// Package lab names Flannel, the pod network of the part neighbours.
package lab

import _ "github.com/flannel-io/flannel"
