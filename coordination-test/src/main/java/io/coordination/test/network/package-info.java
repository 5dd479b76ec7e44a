/** Network faults between real processes on one machine: links that are cut, or that silently hold back traffic. */
@NullMarked
package io.coordination.test.network;

import org.jspecify.annotations.NullMarked;
