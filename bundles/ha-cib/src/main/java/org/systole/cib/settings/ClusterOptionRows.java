package org.systole.cib.settings;

/** The cluster options, in the format of {@link Setting#parse}. */
final class ClusterOptionRows {
    static final String ROWS = """
            fencing-enabled stonith-enabled | boolean | true | FencingOptionsTest#aLostNodeIsFencedWhereTheSchedulerSeesFencingEnabled | Whether a lost node is fenced before its resources start elsewhere. With `false` a resource can run twice.
            fencing-action stonith-action | {reboot off poweroff} | reboot | FencingOptionsTest#theActionIsPartOfTheOrder | The action that fences a node; `poweroff` means `off`.
            fencing-timeout stonith-timeout | duration | 60s | FencingOptionsTest#theTimeoutIsPartOfTheOrder | The timeout of a fence device that has none of its own.
            fencing-watchdog-timeout stonith-watchdog-timeout | signed duration | 0 | FencingOptionsTest#theWatchdogIsWaitedForUnderEitherName | The time after which a lost node is certain to have been reset by its watchdog. 0 disables watchdog fencing; a negative value uses the time that each node reports.
            startup-fencing | boolean | true | FencingOptionsTest#withoutStartupFencingANodeThatNeverJoinedIsNotFenced | Whether a node that does not appear at a cold start is fenced.
            concurrent-fencing | boolean | true | FencingOptionsTest#withoutConcurrentFencingOneNodeIsFencedAtATime | Whether several nodes may be fenced at the same time.
            fencing-reaction fence-reaction | {stop panic} | stop | no effect | A node that is fenced and still runs is kept out of the cluster until it has rebooted; it does not panic.
            fencing-max-attempts stonith-max-attempts | limit | 10 | no effect | A failed fencing is retried without limit, at growing intervals.
            two-node | boolean | false | TakeoverTest#nothingIsFencedWithoutTheOption | Whether one of exactly two nodes continues alone after the other has shut down or has been switched off. A new cluster of two nodes sets it.
            auto-tie-breaker | boolean | false | VoterSelectionTest#exactlyOneHalfOfEveryEvenSplitHasQuorum | Whether one of an even number of nodes, four or more, has no vote, so that one half of an even split has quorum.
            last-man-standing | boolean | false | VoterSelectionTest#nodesThatAreDownLoseTheirVotesUntilThreeVotersAreLeft | Whether nodes that have shut down or were fenced lose their votes until they return. At least three voters remain.
            priority-fencing-delay | duration | 0 | TakeoverTest#theNodeWithTheMoreImportantResourcesFencesFirst | With `two-node`, how long the node whose resources have the lower `priority` waits before it fences the other. With 0, standby, device delays and active resources choose a node that waits 10 s.
            fence-remote-without-quorum | boolean | false | no effect | Workers are never fenced without quorum.
            no-quorum-policy | {stop freeze ignore demote fence suicide} | stop | AloneTest#fenceResetsTheMachineInAnySpelling | What a node without quorum does with its resources. `fence` (or `suicide`) resets the machine; `ignore` acts as `freeze`.
            no-quorum-grace | duration | 0 | QuorumGraceTest#thePolicyAppliesWhenTheGracePeriodEnds | How long a node without quorum keeps its resources before `no-quorum-policy` applies, where every takeover needs a confirmed power cut.
            worker-fencing-limit | integer | 3 | WorkerFencingGuardTest#manyWorkersLostTogetherAreNotFenced | If more workers than this are lost together, only those that read as off are fenced without an operator.
            maintenance-mode | boolean | false | DateRuleEffectsTest#aMaintenanceWindowOpensAndClosesWithoutAnyChange | Whether all resources are in maintenance mode: the cluster does not start, stop or monitor them.
            stop-all-resources | boolean | false | ClusterOptionEffectsTest#stopAllResourcesStopsEverything | Whether all resources are stopped.
            symmetric-cluster | boolean | true | ClusterOptionEffectsTest#anAsymmetricClusterRunsOnlyWhatIsAllowedSomewhere | Whether a resource may run on a node that no constraint names.
            start-failure-is-fatal | boolean | true | ClusterOptionEffectsTest#aFailedStartIsRetriedInPlaceUnlessItIsFatal | Whether one failed start bans the resource from the node. The exit codes 2 to 6 always do.
            failure-retry | boolean | true | LastResortRecoveryTest#aClusterWithoutTheOptionOnlyOffersIt | Whether a resource that can run nowhere because of earlier failures is retried with a growing delay.
            enable-startup-probes | boolean | true | no effect | Resources are always probed, because nothing may start while it could be running elsewhere.
            stop-removed-resources stop-orphan-resources | boolean | true | ClusterOptionEffectsTest#aDeletedResourceIsStoppedUnlessTheOptionSaysOtherwise | Whether a resource that is deleted while it runs is stopped.
            cancel-removed-actions stop-orphan-actions stop-removed-actions | boolean | true | OperationSettingsTest#aRemovedMonitorRunsOnUntilRemovedActionsAreCancelled | Whether a monitor that is deleted from the configuration is cancelled at once, and not only when its resource stops.
            remove-after-stop | boolean | false | no effect | The history of a stopped resource is always kept.
            shutdown-lock | boolean | false | WaitingForANodeTest#itStartsElsewhereWhenSomebodyCleansItUpOnThatNode | Whether resources wait for a node that was shut down cleanly, instead of moving.
            shutdown-lock-limit | duration | 0 | WaitingForANodeTest#itStartsNowhereElseUntilTheLimitHasPassed | How long `shutdown-lock` makes resources wait; 0 for no limit.
            placement-strategy | {default utilization minimal balanced} | default | ClusterOptionEffectsTest#utilizationCountsOnlyWithAPlacementStrategy | How utilization attributes affect placement.
            node-health-strategy | {none migrate-on-red only-green progressive custom} | none | ClusterOptionEffectsTest#nodeHealthDecidesThePlace | How node attributes that begin with `#health` affect placement.
            node-health-base | score | 0 | ClusterOptionEffectsTest#nodeHealthDecidesThePlace | The base score of every node under `progressive`.
            node-health-green | score | 0 | ClusterOptionEffectsTest#nodeHealthDecidesThePlace | The score of `green` under `progressive` and `custom`.
            node-health-yellow | score | 0 | ClusterOptionEffectsTest#nodeHealthDecidesThePlace | The score of `yellow` under `progressive` and `custom`.
            node-health-red | score | -INFINITY | ClusterOptionEffectsTest#nodeHealthDecidesThePlace | The score of `red` under `progressive` and `custom`.
            cluster-recheck-interval | duration | 0 | PlanningTest#asksAgainWhenTheConfiguredIntervalIsOver | How often the scheduler runs when nothing has changed. It runs at least once a minute, so only a shorter interval matters.
            node-action-limit | count | 0 | NodeOptionEffectsTest#nodeActionLimitBoundsTheOperationsThatRunAtOnce | How many operations run at once on a node; 0 derives it from the number of processors.
            batch-limit | integer | 0 | ActionLimitsInPlansTest#batchLimitCapsTheActionsInFlightAndEverythingStarts | How many operations run at once in the whole cluster; 0 for no limit.
            migration-limit | integer | -1 | ActionLimitsInPlansTest#migrationLimitCapsTheMigrationsOfANodeAndOrderedGuestsStillMove | How many live migrations a node takes part in at once; -1 for no limit.
            enable-acl | boolean | false | RightsTest#everyVerbIsJudged | Whether access control lists are enforced. They are enforced if any set specifies `true` or an invalid value, regardless of its rule and score.
            acknowledged-problems | text |  | AcknowledgeCommandTest#anAcknowledgedProblemIsShownButNotCounted | The problems that do not count against the status. `systole acknowledge` writes it.
            plugin-crashes | text |  | PluginResumeTest#resumingForgetsOnlyTheNamedCrashes | The calls into plug-ins during which a node has crashed. The cluster writes it, and `systole plugin resume` removes entries.
            cluster-name | text |  | ClusterOptionEffectsTest#rulesSeeTheClusterName | The name of the cluster. It appears in the status and the metrics, and as the node attribute `#cluster-name` in rules.
            pe-input-series-max | integer | 4000 | PlanKeeperTest#onlyTheNewestPlansAreKept | How many scheduler inputs are kept; -1 for all.
            pe-warn-series-max | integer | 4000 | PlanKeeperTest#onlyTheNewestPlansAreKept | How many scheduler inputs are kept for plans that fence a node; -1 for all.
            pe-error-series-max | integer | -1 | no effect | There is no separate series for plans with errors.
            cluster-delay | duration | 60s | MemberDeadlinesTest#clusterDelaySetsTheLimitButNotBelowThirtySeconds | How long the coordinator waits for a member that makes no progress before it fences it; at least 30 s.
            dc-deadtime | duration | 20s | no effect | Use initdead in ha.cf to set how long a node waits for the others at a cold start.
            shutdown-escalation | duration | 20min | no effect | Use the environment variable SYSTOLE_STOP_LIMIT to set the shutdown timeout of a node.
            node-pending-timeout | duration | 0 | no effect | A node joins the membership and the controller in one step, so it is never pending.
            election-timeout | duration | 2min | no effect | Elections have their own timeouts.
            join-integration-timeout crmd-integration-timeout | duration | 3min | no effect | Joining has no integration phase.
            join-finalization-timeout crmd-finalization-timeout | duration | 30min | no effect | Joining has no finalization phase.
            transition-delay | duration | 0 | no effect | A plan is computed after every change, without delay.
            load-threshold | percentage | 80% | no effect | Operations are not throttled by load; use node-action-limit.
            cluster-ipc-limit | count | 500 | no effect | There are no message queues between daemons.
            have-watchdog | boolean | false | informational | Pacemaker writes it. Each node reports its own watchdog.
            dc-version | text |  | informational | Pacemaker writes it.
            cluster-infrastructure | text |  | informational | Pacemaker writes it.
            last-lrm-refresh | text |  | informational | Pacemaker writes it.
            """;

    private ClusterOptionRows() {}
}
