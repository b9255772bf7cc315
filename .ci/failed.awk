# Reads what go test -v printed, and shows for each test that failed how its last messages begin.
# Around "--- FAIL" there is seldom the reason: tests run side by side, and add their processes' logs behind it.

/^=== (RUN|CONT|NAME) / { test = $3; if ($2 == "RUN") count[test] = 0 }

/^ +[A-Za-z0-9_]+\.go:[0-9]+: / { said[test, ++count[test]] = $0 }

/^ *--- FAIL: / {
  print "failed: " $3
  for (i = count[$3] > 15 ? count[$3] - 14 : 1; i <= count[$3]; i++) print "failed: " substr(said[$3, i], 1, 300)
}
