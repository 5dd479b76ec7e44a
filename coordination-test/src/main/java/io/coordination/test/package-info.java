/**
 * Test support for code built on coordination: test-controlled time, and the contract tests that every store must pass.
 */
@NullMarked
package io.coordination.test;

import org.jspecify.annotations.NullMarked;
