package io.coordination.spring.page;

import io.coordination.Internal;
import io.coordination.channel.Channel;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.DurableTopics;
import io.coordination.durable.internal.TopicReader;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SecureNonces;
import io.coordination.spring.actuate.Diagnosis;
import io.coordination.spring.actuate.DurableActions;
import io.coordination.spring.actuate.DurableReport;
import io.coordination.spring.actuate.DurableReport.ListenerRow;
import io.coordination.spring.actuate.DurableView;
import io.coordination.spring.actuate.JobsView;
import io.coordination.spring.actuate.JournalReport;
import io.coordination.spring.actuate.JournalView;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.actuate.Operator;
import io.coordination.spring.actuate.RunJobEndpoint;
import io.coordination.spring.actuate.StuckOperationsEndpoint;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.monitoring.DatabaseCalls;
import io.coordination.spring.internal.monitoring.PauseActions;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.spring.page.Request.Response;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.time.TimeSource;
import io.coordination.timer.internal.TimerService;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.context.ApplicationContext;

/**
 * Shows the state of all instances, as HTML for browsers and as JSON for other clients.
 *
 * @hidden
 */
@Internal
@WebEndpoint(id = CoordinationPageEndpoint.ID)
@RegisterReflectionForBinding({Overview.class, Request.class, Response.class})
public final class CoordinationPageEndpoint {
    static final String ID = "coordinationpage";

    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_AWAITED_LOCKS = 16;
    private static final int MAX_ARGUMENT_LENGTH = 1_024;

    private final String node;
    private final PageSettings settings;
    private final InstanceRequests instances;
    private final ActivitySampler sampler;
    private final @Nullable String token;
    private final @Nullable DurableView durable;
    private final @Nullable JournalView journal;
    private final @Nullable TimerSection timers;
    private final @Nullable TopicReader topics;
    private final DatabaseCalls searches;
    private final ObjectProvider<PathMappedEndpoints> webEndpoints;

    /** Creates the endpoint and starts responding to other instances, to the extent that its access level permits. */
    public CoordinationPageEndpoint(
            String node,
            PageSettings settings,
            ApplicationContext beans,
            @Nullable Channel channel,
            Timeline timeline) {
        this.node = node;
        this.settings = settings;
        webEndpoints = beans.getBeanProvider(PathMappedEndpoints.class);
        Access access = access(beans);
        token = settings.actions() && access == Access.UNRESTRICTED ? new SecureNonces().hex() : null;
        DistributedLockManager locks = beans.getBean(DistributedLockManager.class);
        LockHistory history = beans.getBeanProvider(LockHistory.class).getIfUnique(LockHistory::new);
        sampler = beans.getBean(ActivitySampler.class);
        SnapshotReader snapshotReader = new SnapshotReader(
                node,
                beans.getEnvironment().getProperty("spring.application.version", "unknown"),
                beans,
                settings,
                new LockReader(node, locks, settings, history, beans.getBean(OpenTransactions.class)),
                timeline,
                Diagnosis.of(beans, settings.slow()),
                sampler,
                token);
        TimeSource time = beans.getBean(TimeSource.class);
        boolean hideData = settings.hideData();
        UsedBeans all = UsedBeans.all(beans);
        DurableListeners listeners = all.find(DurableListeners.class);
        durable = listeners == null ? null : new DurableView(listeners, time, hideData);
        DurableOperations operations = all.find(DurableOperations.class);
        journal = operations == null ? null : new JournalView(operations, time, hideData);
        ScheduledJobs jobs = all.find(ScheduledJobs.class);
        TimerService timerService = all.find(TimerService.class);
        timers = timerService == null ? null : new TimerSection(timerService, node, token, settings, time);
        DurableTopics durableTopics = all.find(DurableTopics.class);
        topics = durableTopics == null ? null : durableTopics.reader();
        searches = new DatabaseCalls(settings.filter(), SanitizingLogger.named("io.coordination.page"));
        instances = new InstanceRequests(
                access == Access.NONE ? null : channel,
                JsonLibrary.of(beans.getClassLoader()).internalCodec(),
                snapshotReader,
                jobs == null ? null : new JobsView(jobs, time, hideData),
                new Actions(
                        beans,
                        locks,
                        timeline,
                        settings,
                        token,
                        listeners == null ? null : new DurableActions(listeners, beans, hideData),
                        operations == null ? null : new StuckOperationsEndpoint(operations, beans, hideData),
                        jobs == null ? null : new RunJobEndpoint(jobs, beans),
                        jobs == null ? null : PauseActions.of(jobs, beans, hideData),
                        listeners == null ? null : PauseActions.of(listeners, beans, hideData),
                        timers));
        if (channel != null) {
            channel.watch(timeline::onMemberChange);
        }
    }

    /**
     * Resolves the access level of this endpoint. Actuator enforces it only for HTTP requests, but requests from other
     * instances arrive over the links.
     */
    private static Access access(ApplicationContext beans) {
        return beans.getBeanProvider(EndpointAccessResolver.class)
                .getIfAvailable(() -> new PropertiesEndpointAccessResolver(beans.getEnvironment()))
                .accessFor(EndpointId.of(ID), Access.UNRESTRICTED);
    }

    /**
     * {@return the state of all instances, to be serialized as JSON} A search text filters the locks, and adds the
     * operations, messages, dead letters, timers and events that contain it.
     */
    public Object overview(@Nullable String search) {
        return overview(search, null);
    }

    /** {@return the {@linkplain #overview(String) overview}, including the history of the named job} */
    @ReadOperation
    @SuppressWarnings({"deprecation", "MultipleNullnessAnnotations"}) // Spring Boot 3 reads only Spring's @Nullable
    public Object overview(
            @org.springframework.lang.Nullable @Nullable String search,
            @org.springframework.lang.Nullable @Nullable String job) {
        String searchText = checkLength(Objects.toString(search, ""));
        String jobWithHistory = checkLength(Objects.toString(job, ""));

        DurableSection listeners = durableSection();
        List<String> nodes = instances.nodes();
        Map<String, Snapshot> snapshots = snapshots(nodes, Request.forSnapshot(searchText, Set.of()));
        WaitGraph graph = new WaitGraph(snapshots, settings);
        Set<String> awaited = graph.lockIdsWithoutHolderDetails(MAX_AWAITED_LOCKS);
        if (!awaited.isEmpty()) {
            snapshots.putAll(snapshots(graph.likelyHolders(awaited), Request.forSnapshot(searchText, awaited)));
            graph = new WaitGraph(snapshots, settings);
        }
        JournalSection operations = journal == null ? null : journalSection(journal);
        JobSection jobs = new JobSection(JobGroup.query(instances, snapshots.values(), node, jobWithHistory));
        return Overview.of(
                node,
                nodes,
                snapshots,
                graph,
                listeners,
                operations,
                jobs,
                timers == null ? TimerSection.Report.NONE : timers.report(),
                searchText.isEmpty() ? null : find(new Search(searchText), snapshots.values(), listeners, operations),
                settings);
    }

    private SearchResults find(
            Search search,
            Collection<Snapshot> snapshots,
            DurableSection listeners,
            @Nullable JournalSection operations) {
        StoredSearch stored = new StoredSearch(search, settings.filter());
        Optional<String> problem = searches.read(
                () -> {
                    if (timers != null && !search.isForFailures()) {
                        stored.findTimers(timers);
                    }
                    if (topics != null) {
                        stored.findInTopics(topics, listeners);
                    }
                    if (journal != null && operations != null) {
                        stored.findStuckOperations(journal, operations);
                    }
                    return Optional.empty();
                },
                Optional::of);
        problem.ifPresent(stored::abandon);
        return SearchResults.of(search, snapshots, stored);
    }

    private @Nullable JournalSection journalSection(JournalView view) {
        JournalReport report = view.report();
        boolean showsArguments = webEndpoints.stream()
                .anyMatch(exposed -> exposed.getEndpoint(EndpointId.of("stuckoperations")) != null);
        return report == null ? null : new JournalSection(report, view.lastRead(), showsArguments, node, token);
    }

    /** Also passes the backlogs to the sampler, so that the chart matches the table. */
    private DurableSection durableSection() {
        if (durable == null) {
            return DurableSection.EMPTY;
        }
        DurableReport report = durable.report();
        if (report.problem() == null) {
            sampler.updateStoredBacklogs(report.listeners().stream()
                    .collect(Collectors.toMap(ListenerRow::topic, ListenerRow::messages, Long::sum)));
        }
        return new DurableSection(report, node, token);
    }

    private Map<String, Snapshot> snapshots(Collection<String> nodes, Request request) {
        Map<String, Snapshot> snapshots = new TreeMap<>();
        instances
                .send(nodes, request, SNAPSHOT_TIMEOUT)
                .forEach((from, response) -> snapshots.put(from, Objects.requireNonNull(response.snapshot())));
        // An instance that hides nothing has also searched the keys that this one hides
        snapshots.replaceAll((from, snapshot) -> settings.filter()
                .apply(snapshot)
                .forDashboard(lock -> settings.display(lock).contains(request.search()), token));
        return snapshots;
    }

    /** {@return the HTML page, which loads the overview from its own URL} */
    @ReadOperation(produces = "text/html;charset=UTF-8")
    public String page() {
        return PageHtml.forCurrentRequest();
    }

    /**
     * Runs an action that the overview offered.
     *
     * @return the outcome of the action
     */
    @WriteOperation
    public Map<String, String> act(String action, String node, String target, String token, SecurityContext security) {
        if (this.token == null) {
            throw invalidRequest("Actions are off. " + Actions.HOW_TO_ENABLE);
        }
        Action requested = new Action(checkLength(action), checkLength(node), checkLength(target), checkLength(token));
        Request request = Request.forAction(requested, Operator.of(security).name());
        Response response =
                instances.send(List.of(node), request, ACTION_TIMEOUT).get(node);
        return Map.of(
                "outcome",
                response == null
                        ? node
                                + " did not respond in time. It may still run the action, which then appears under Events."
                        : String.valueOf(response.outcome()));
    }

    private static String checkLength(String argument) {
        if (argument.length() > MAX_ARGUMENT_LENGTH) {
            throw invalidRequest("An argument must have at most " + MAX_ARGUMENT_LENGTH + " characters.");
        }
        return argument;
    }

    private static InvalidEndpointRequestException invalidRequest(String reason) {
        return new InvalidEndpointRequestException(reason, reason);
    }
}
