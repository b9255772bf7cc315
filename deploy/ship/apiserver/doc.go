// Package apiserver tests the Kubernetes manifests and the Helm chart against a real API server. Its tests need the build tag
// "long", and etcd, kube-apiserver, kubectl and helm on PATH.
package apiserver
