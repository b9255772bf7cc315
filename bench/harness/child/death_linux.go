package child

import "syscall"

// dieWithParent makes the kernel signal the child when this process dies, even if it is killed:
// SIGTERM for a polite child, otherwise SIGKILL.
func dieWithParent(attr *syscall.SysProcAttr, polite bool) {
	attr.Pdeathsig = syscall.SIGKILL
	if polite {
		attr.Pdeathsig = syscall.SIGTERM
	}
}
