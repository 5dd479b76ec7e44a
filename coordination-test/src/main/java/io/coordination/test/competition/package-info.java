/**
 * Test support for applications: another instance, controlled by the test, that competes with the instance under test.
 */
@NullMarked
package io.coordination.test.competition;

import org.jspecify.annotations.NullMarked;
