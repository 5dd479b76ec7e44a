/** Methods that are message listeners. Start at {@code ListenerMethods}. */
@NullMarked
package io.coordination.spring.method.internal.listener;

import org.jspecify.annotations.NullMarked;
