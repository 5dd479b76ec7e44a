package io.coordination.spring.internal.monitoring;

import io.coordination.election.InstanceCoordinator;
import io.coordination.spring.actuate.DurableView;
import io.coordination.spring.actuate.JobsView;
import io.coordination.spring.actuate.JournalView;
import io.coordination.spring.actuate.MessagesView;
import io.coordination.spring.actuate.OperationsView;
import io.coordination.spring.actuate.PeerStatus;
import io.coordination.spring.actuate.StatesView;
import org.jspecify.annotations.Nullable;

/** The sources of the optional parts of the endpoint's report. Null stands for a feature that is not in use. */
public record ReportSections(
        @Nullable PeerStatus peers,
        @Nullable OperationsView operations,
        @Nullable MessagesView messages,
        @Nullable InstanceCoordinator coordinator,
        @Nullable StatesView states,
        @Nullable DurableView durable,
        @Nullable JournalView journal,
        @Nullable JobsView jobs) {}
