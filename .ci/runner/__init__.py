"""The program behind ./test: selects tests, runs Maven and the linters, and judges the results."""
