"""Unit tests of the runner; ./test runs them after the build."""
