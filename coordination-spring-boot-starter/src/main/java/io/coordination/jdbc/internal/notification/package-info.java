/** PostgreSQL's notifications, which carry wake-ups and packets between instances. */
@NullMarked
package io.coordination.jdbc.internal.notification;

import org.jspecify.annotations.NullMarked;
