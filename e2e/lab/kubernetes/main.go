// All commands of Kubernetes in one program, selected by the name under which it is started.
// build.sh makes the imported packages.
package main

import (
	"fmt"
	"os"
	"path/filepath"

	apiserver "mainstay.dev/lab/kubernetes/kube-apiserver"
	controllermanager "mainstay.dev/lab/kubernetes/kube-controller-manager"
	proxy "mainstay.dev/lab/kubernetes/kube-proxy"
	scheduler "mainstay.dev/lab/kubernetes/kube-scheduler"
	kubeadm "mainstay.dev/lab/kubernetes/kubeadm"
	kubectl "mainstay.dev/lab/kubernetes/kubectl"
	kubelet "mainstay.dev/lab/kubernetes/kubelet"
)

var commands = map[string]func(){
	"kube-apiserver":          apiserver.Main,
	"kube-controller-manager": controllermanager.Main,
	"kube-proxy":              proxy.Main,
	"kube-scheduler":          scheduler.Main,
	"kubeadm":                 kubeadm.Main,
	"kubectl":                 kubectl.Main,
	"kubelet":                 kubelet.Main,
}

func main() {
	name := filepath.Base(os.Args[0])
	command, known := commands[name]
	if !known {
		fmt.Fprintf(os.Stderr, "%s is not a command of Kubernetes.\n", name)
		os.Exit(2)
	}
	command()
}
