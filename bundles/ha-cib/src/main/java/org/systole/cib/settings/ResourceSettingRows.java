package org.systole.cib.settings;

/** The meta attributes of resources and the attributes of operations, in the format of {@link Setting#parse}. */
final class ResourceSettingRows {
    static final String META_ATTRIBUTES = """
            target-role | {Started Stopped Promoted Unpromoted Master Slave} | Started | scenarios/target-role-stopped-group.txt | The highest role that the resource may have.
            is-managed | boolean | true | scenarios/group-held-by-unmanaged-member.txt | Whether the cluster may start and stop the resource. Monitors continue to run.
            maintenance | boolean | false | scenarios/maintenance-of-a-resource.txt | Whether the resource is in maintenance mode: the cluster does not start, stop or monitor it.
            priority | score | 0 | scenarios/priority.txt | Resources with a higher priority are placed first.
            critical | boolean | true | scenarios/colocation-not-critical.txt | Whether the resources that it is colocated with move to keep it running.
            resource-stickiness | score |  | scenarios/clone-copies-stay-up-to-their-share.txt | The score for staying on its node; by default 1 for clone instances and 0 otherwise.
            requires | {nothing quorum fencing unfencing} |  | scenarios/requires-quorum-not-awaiting-fencing.txt | The condition for starting the resource; by default `quorum` for fence devices and `fencing` otherwise.
            provides | {unfencing} |  | FencingHoldsIT#aFabricFencingLastsUntilTheNodeHasRebooted | On a fence device: nodes must be unfenced by it before they run resources.
            fencing-kind | {power fabric} |  | FenceDeviceSettingsTest#aDeclaredKindDecidesAboutTheReboot | On a fence device: whether it stops the machine, or only cuts its access to storage or a network.
            migration-threshold | limit | INFINITY | scenarios/migration-threshold.txt | The number of failures on a node after which the resource moves away; 0 for never. If it is not set, a resource that keeps crashing moves if another node can run it.
            failure-timeout | duration | 0 | scenarios/failures-forgotten.txt | The time after which failures expire; 0 for never.
            failure-retry | boolean |  | LastResortRecoveryTest#theMetaAttributeOverridesTheOption | Whether the resource is retried when it can run nowhere because of earlier failures; by default the cluster option of that name.
            multiple-active | {stop_start stop_only stop_unexpected block} | stop_start | scenarios/multiple-active-stop-only.txt | What the cluster does when the resource is found active on several nodes.
            allow-migrate | boolean | false | LiveOperationsIT#aServiceThatMigratesIsNotStoppedBeforeItHasArrived | Whether the resource moves by live migration.
            allow-unhealthy-nodes | boolean | false | scenarios/node-health-red.txt | Whether the resource may run on a node that is banned by its health score.
            failover-check | boolean | true | TargetCheckerTest#leavesAloneWhatCannotFailOverToTheNode | Whether the nodes that may take the resource over validate it in advance.
            part-of | text |  | CompositeOutagesTest#aMoveOfOnePartIsAPlannedOutageOfTheWhole | The services, separated by commas, that are down while this resource does not run. It does not affect placement.
            pvfs2-initialize | boolean | false | QuickstartPageIT#oneCommandSetsUpFourPvfs2Servers | Whether a PVFS2 server may create its storage on an empty disk.
            pvfs2-accept-cached-writes | boolean | false | Pvfs2PowerCutIT#acknowledgedFilesSurviveOnlyWithSynchronousWrites | Whether a PVFS2 server may cache the writes of file data without a warning.
            pvfs2-accept-lmdb | boolean | false | QuickstartPageIT#oneCommandSetsUpFourPvfs2Servers | Whether a PVFS2 server may create and use storage with LMDB without a refusal or a warning.
            pvfs2-reserve-mib | count |  | Pvfs2StorageFaultsIT#aServerIsPausedBeforeItsDiskIsFull | The free space in MiB at which a PVFS2 server is paused; by default a tenth of its disk, at most 4096.
            io-queue-seconds | count | 0 | IoQueueingTest#aDeviceThatFailsAtOnceIsRefusedAndReportedButStillStarts | For how long the multipath device of a file system must queue I/O while it has no path.
            ordered | boolean |  | scenarios/clone-ordered-gap.txt | Whether the members of a group (by default) or the instances of a clone (not by default) start one after the other.
            collocated | boolean | true | scenarios/group-not-collocated.txt | Whether the members of a group run on one node.
            clone-max | count |  | scenarios/promotable-scores.txt | The number of instances; by default the number of nodes.
            clone-node-max | count | 1 | scenarios/clone-copy-moves-for-the-limit.txt | The number of instances on one node.
            clone-min | count | 0 | scenarios/order-clone-min-in-a-set.txt | How many instances must be able to run before resources that are ordered after the clone can start.
            globally-unique | boolean |  | scenarios/clone-unique-copies-asked-for-together.txt | Whether each instance has its own identity; by default only if `clone-node-max` is above 1.
            interleave | boolean | false | scenarios/clone-interleaved.txt | Whether an ordering between two clones applies to each node separately.
            notify | boolean | false | LiveOperationsIT#copiesAreToldBeforeAndAfterOneOfThemStops | Whether instances are notified before and after another one starts, stops, is promoted or demoted.
            promotable | boolean | false | ScoresOfAgentsIT#servicesGoWhereAgentsSay | Whether instances can be promoted.
            promoted-max master-max | count | 1 | scenarios/promoted-max.txt | The number of promoted instances.
            promoted-node-max master-node-max | count | 1 | scenarios/promoted-node-max.txt | The number of promoted instances on one node.
            container | text |  | scenarios/container.txt | The resource inside which this resource runs. The container is restarted when this resource fails.
            restart-type | {ignore restart} | ignore | no effect | Pacemaker 3 has removed it; use a mandatory order constraint.
            container-attribute-target | text |  | no effect | There are no bundles and no guest nodes.
            remote-node | text |  | no effect | There are no guest nodes.
            remote-addr | text |  | no effect | There are no guest nodes.
            remote-port | count | 3121 | no effect | There are no guest nodes.
            remote-connect-timeout | duration | 60s | no effect | There are no guest nodes.
            remote-allow-migrate | boolean | true | no effect | There are no guest nodes.
            """;

    static final String OPERATIONS = """
            name | text |  | OperationSettingsTest#anOperationsOwnParametersApplyToItAlone | The action of the agent.
            interval | duration | 0 | OperationSettingsTest#everyOtherAttributeOfAMonitorChangesWithoutARestart | How often a monitor runs; 0 for a single operation.
            timeout | duration | 20s | OperationSettingsTest#aNewTimeoutReachesTheMonitorAndTheClusterBecomesIdle | The time after which the operation counts as failed. The default is longer if the agent recommends that.
            on-fail | {ignore block stop restart standby fence restart-container demote} |  | LastingFailureTest#itStaysStopped | The response to a failure; by default `restart`, and for a stop `fence` (`block` without fencing). Otherwise, `fence` means `stop` without fencing.
            role | text |  | MonitorsByRoleTest#thePromotedOneHasItsOwn | The role in which a monitor runs.
            enabled | boolean | true | OperationSettingsTest#aDisabledMonitorEnds | Whether a monitor runs.
            start-delay | duration | 0 | OperationSettingsTest#startDelayPostponesAnOperationAndIsNotPartOfItsTimeout | How long the operation waits before it runs for the first time.
            interval-origin | date |  | OperationSettingsTest#intervalOriginSetsTheTimesOfAMonitor | A monitor runs at this time plus multiples of its interval.
            record-pending | boolean | true | no effect | Every operation is recorded in the Raft log before it runs.
            requires | {nothing quorum fencing unfencing} |  | scenarios/requires-quorum-not-awaiting-fencing.txt | In `op_defaults`: the same as the meta attribute of resources.
            """;

    private ResourceSettingRows() {}
}
