#include "textflag.h"

#define SYS_clone 56

// func clone(flags uintptr, calls *call) int
TEXT ·clone(SB), NOSPLIT, $0-24
	MOVQ flags+0(FP), DI
	MOVQ calls+8(FP), R12
	XORL SI, SI
	MOVL $SYS_clone, AX
	SYSCALL
	TESTQ AX, AX
	JZ   next
	MOVQ AX, ret+16(FP)
	RET

next:
	MOVQ 0(R12), AX
	MOVQ 8(R12), DI
	MOVQ 16(R12), SI
	MOVQ 24(R12), DX
	SYSCALL
	ADDQ $32, R12
	JMP  next
