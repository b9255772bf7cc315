#include "textflag.h"

#define SYS_clone 220

// func clone(flags uintptr, calls *call) int
TEXT ·clone(SB), NOSPLIT, $0-24
	MOVD flags+0(FP), R0
	MOVD calls+8(FP), R9
	MOVD ZR, R1
	MOVD $SYS_clone, R8
	SVC
	CBZ  R0, next
	MOVD R0, ret+16(FP)
	RET

next:
	MOVD 0(R9), R8
	MOVD 8(R9), R0
	MOVD 16(R9), R1
	MOVD 24(R9), R2
	SVC
	ADD  $32, R9
	B    next
