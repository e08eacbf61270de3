# promtool test rules alerts-test.yml: each alert fires when it should, and none fires for a healthy cluster.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: SystoleNodeSilent
    interval: 1m
    input_series:
      - {series: 'up{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleNodeSilent
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', job: 'systole', instance: 'node1:9664', severity: 'critical'}
            exp_annotations: {summary: 'node1:9664 cannot be scraped', runbook: 'docs/how-to/monitoring.md#systolenodesilent'}
  - name: SystoleStateOld
    interval: 1m
    input_series:
      - {series: 'systole_state_age_seconds{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0+60x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleStateOld
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', job: 'systole', instance: 'node1:9664', severity: 'critical'}
            exp_annotations: {summary: 'node1:9664 cannot read its own state', runbook: 'docs/how-to/monitoring.md#systolestateold'}
  - name: SystoleProblem
    interval: 1m
    input_series:
      - {series: 'systole_problems{cluster="c", instance="node1", code="no-primary", severity="critical"}', values: '1x10'}
      - {series: 'systole_problems{cluster="c", instance="node1", code="clock", severity="warning"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: SystoleProblem
        exp_alerts:
          - exp_labels: {cluster: c, code: no-primary, severity: critical}
            exp_annotations:
              summary: 'The status reports no-primary'
              runbook: docs/how-to/monitoring.md#systoleproblem
  - name: SystoleNoQuorum
    interval: 1m
    input_series:
      - {series: 'ha_cluster_corosync_quorate{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleNoQuorum
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', job: 'systole', instance: 'node1:9664', severity: 'critical'}
            exp_annotations: {summary: 'node1:9664 has no quorum', runbook: 'docs/how-to/monitoring.md#systolenoquorum'}
  - name: SystoleNoSpareNode
    interval: 1m
    input_series:
      - {series: 'systole_quorum_margin{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x120'}
      - {series: 'ha_cluster_corosync_quorum_votes{job="systole",cluster="pvfs",instance="node1:9664",type="total_votes"}', values: '3x120'}
      - {series: 'ha_cluster_corosync_quorum_votes{job="systole",cluster="pvfs",instance="node1:9664",type="expected_votes"}', values: '5x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleNoSpareNode
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', severity: 'warning'}
            exp_annotations: {summary: 'A node is missing; one more node failure will cause quorum loss', runbook: 'docs/how-to/monitoring.md#systolenosparenode'}
  - name: SystoleNodeOffline
    interval: 1m
    input_series:
      - {series: 'ha_cluster_pacemaker_nodes{job="systole",cluster="pvfs",instance="node1:9664",node="node2",status="online",type="member"}', values: '0x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleNodeOffline
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', node: 'node2', severity: 'critical'}
            exp_annotations: {summary: 'node2 is offline', runbook: 'docs/how-to/monitoring.md#systolenodeoffline'}
  - name: SystoleNodeUnclean
    interval: 1m
    input_series:
      - {series: 'ha_cluster_pacemaker_nodes{job="systole",cluster="pvfs",instance="node1:9664",node="node2",status="unclean",type="member"}', values: '1x120'}
      - {series: 'ha_cluster_corosync_quorate{job="systole",cluster="pvfs",instance="node1:9664"}', values: '1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleNodeUnclean
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', node: 'node2', severity: 'critical'}
            exp_annotations: {summary: 'node2 is unclean and may still be running resources', runbook: 'docs/how-to/monitoring.md#systolenodeunclean'}
  - name: SystoleNodeStandby
    interval: 1m
    input_series:
      - {series: 'ha_cluster_pacemaker_nodes{job="systole",cluster="pvfs",instance="node1:9664",node="node2",status="standby",type="member"}', values: '1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleNodeStandby
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', node: 'node2', severity: 'warning'}
            exp_annotations: {summary: 'node2 is in standby', runbook: 'docs/how-to/monitoring.md#systolenodestandby'}
  - name: SystoleMaintenance
    interval: 1m
    input_series:
      - {series: 'systole_maintenance_age_seconds{job="systole",cluster="pvfs",instance="node1:9664"}', values: '18000x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleMaintenance
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', severity: 'warning'}
            exp_annotations: {summary: 'The cluster has been in maintenance for 5h 0m 0s', runbook: 'docs/how-to/monitoring.md#systolemaintenance'}
  - name: SystoleNodeMaintenance
    interval: 1m
    input_series:
      - {series: 'systole_node_maintenance_age_seconds{job="systole",cluster="pvfs",instance="node1:9664",node="node2"}', values: '18000x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleNodeMaintenance
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', node: 'node2', severity: 'warning'}
            exp_annotations: {summary: 'node2 has been in maintenance for 5h 0m 0s', runbook: 'docs/how-to/monitoring.md#systolenodemaintenance'}
  - name: SystoleServiceDown
    interval: 1m
    input_series:
      - {series: 'systole_resource_running{job="systole",cluster="pvfs",instance="node1:9664",resource="web"}', values: '0x120'}
      - {series: 'systole_resource_wanted{job="systole",cluster="pvfs",instance="node1:9664",resource="web"}', values: '1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleServiceDown
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', resource: 'web', severity: 'critical'}
            exp_annotations: {summary: 'web is not running on any node', runbook: 'docs/how-to/monitoring.md#systoleservicedown'}
  - name: SystoleServiceFailed
    interval: 1m
    input_series:
      - {series: 'ha_cluster_pacemaker_resources{job="systole",cluster="pvfs",instance="node1:9664",node="node2",resource="web",status="failed"}', values: '1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleServiceFailed
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', resource: 'web', severity: 'critical'}
            exp_annotations: {summary: 'web has failed and has not been recovered', runbook: 'docs/how-to/monitoring.md#systoleservicefailed'}
  - name: SystoleServiceUnmanaged
    interval: 1m
    input_series:
      - {series: 'ha_cluster_pacemaker_resources{job="systole",cluster="pvfs",instance="node1:9664",managed="false",node="node2",resource="web",status="active"}', values: '1x400'}
    alert_rule_test:
      - eval_time: 5h
        alertname: SystoleServiceUnmanaged
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', resource: 'web', severity: 'warning'}
            exp_annotations: {summary: 'web is unmanaged', runbook: 'docs/how-to/monitoring.md#systoleserviceunmanaged'}
  - name: SystoleFailuresRise
    interval: 1m
    input_series:
      - {series: 'ha_cluster_pacemaker_fail_count{job="systole",cluster="pvfs",instance="node1:9664",node="node2",resource="web"}', values: '0+1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleFailuresRise
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', node: 'node2', resource: 'web', severity: 'warning'}
            exp_annotations: {summary: 'web fails repeatedly on node2', runbook: 'docs/how-to/monitoring.md#systolefailuresrise'}
  - name: SystoleOperationSlow
    interval: 1m
    input_series:
      - {series: 'systole_operation_duration_seconds{job="systole",cluster="pvfs",instance="node1:9664",interval="10.0",operation="monitor",resource="web"}', values: '18x120'}
      - {series: 'systole_operation_timeout_seconds{job="systole",cluster="pvfs",instance="node1:9664",interval="10.0",operation="monitor",resource="web"}', values: '20x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleOperationSlow
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', job: 'systole', instance: 'node1:9664', interval: '10.0', operation: 'monitor', resource: 'web', severity: 'warning'}
            exp_annotations: {summary: 'monitor of web takes 90% of its timeout', runbook: 'docs/how-to/monitoring.md#systoleoperationslow'}
  - name: SystoleFencingFails
    interval: 1m
    input_series:
      - {series: 'systole_fencing_total{job="systole",cluster="pvfs",instance="node1:9664",node="node2",outcome="failed"}', values: '0+1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleFencingFails
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', node: 'node2', severity: 'critical'}
            exp_annotations: {summary: 'node2 could not be fenced', runbook: 'docs/how-to/monitoring.md#systolefencingfails'}
  - name: SystoleFencingDisabled
    interval: 1m
    input_series:
      - {series: 'ha_cluster_pacemaker_stonith_enabled{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleFencingDisabled
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', severity: 'warning'}
            exp_annotations: {summary: 'Fencing is disabled', runbook: 'docs/how-to/monitoring.md#systolefencingdisabled'}
  - name: SystoleNetworkLost
    interval: 1m
    input_series:
      - {series: 'systole_networks_lost{job="systole",cluster="pvfs",instance="node1:9664",node="node2"}', values: '1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleNetworkLost
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', node: 'node2', severity: 'warning'}
            exp_annotations: {summary: 'node2 is unreachable on at least one network', runbook: 'docs/how-to/monitoring.md#systolenetworklost'}
  - name: SystoleClockWrong
    interval: 1m
    input_series:
      - {series: 'systole_clock_offset_seconds{job="systole",cluster="pvfs",instance="node1:9664"}', values: '-9x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleClockWrong
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', job: 'systole', instance: 'node1:9664', severity: 'warning'}
            exp_annotations: {summary: 'The clock of node1:9664 is 9 s off', runbook: 'docs/how-to/monitoring.md#systoleclockwrong'}
  - name: SystolePauses
    interval: 1m
    input_series:
      - {series: 'systole_pause_seconds_total{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0+1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystolePauses
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', job: 'systole', instance: 'node1:9664', severity: 'warning'}
            exp_annotations: {summary: 'node1:9664 has long or frequent process pauses', runbook: 'docs/how-to/monitoring.md#systolepauses'}
  - name: SystoleElections
    interval: 1m
    input_series:
      - {series: 'systole_elections_total{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0+1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleElections
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', severity: 'warning'}
            exp_annotations: {summary: 'Leader elections are too frequent', runbook: 'docs/how-to/monitoring.md#systoleelections'}
  - name: SystoleLeftoverMove
    interval: 1m
    input_series:
      - {series: 'systole_leftover_constraints{job="systole",cluster="pvfs",instance="node1:9664"}', values: '1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleLeftoverMove
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', severity: 'info'}
            exp_annotations: {summary: 'A move or ban has left a constraint behind', runbook: 'docs/how-to/monitoring.md#systoleleftovermove'}
  - name: SystoleFailover
    interval: 1m
    input_series:
      - {series: 'systole_failover_duration_seconds_count{job="systole",cluster="pvfs",instance="node1:9664",cause="node",phase="total"}', values: '0+1x120'}
    alert_rule_test:
      - eval_time: 90m
        alertname: SystoleFailover
        exp_alerts:
          - exp_labels: {cluster: 'pvfs', cause: 'node', severity: 'info'}
            exp_annotations: {summary: 'Services were recovered after the failure of a node', runbook: 'docs/how-to/monitoring.md#systolefailover'}
  - name: a healthy cluster
    interval: 1m
    input_series:
      - {series: 'up{job="systole",cluster="pvfs",instance="node1:9664"}', values: '1x400'}
      - {series: 'systole_state_age_seconds{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x400'}
      - {series: 'ha_cluster_corosync_quorate{job="systole",cluster="pvfs",instance="node1:9664"}', values: '1x400'}
      - {series: 'systole_quorum_margin{job="systole",cluster="pvfs",instance="node1:9664"}', values: '1x400'}
      - {series: 'ha_cluster_corosync_quorum_votes{job="systole",cluster="pvfs",instance="node1:9664",type="total_votes"}', values: '0x400'}
      - {series: 'ha_cluster_corosync_quorum_votes{job="systole",cluster="pvfs",instance="node1:9664",type="expected_votes"}', values: '0x400'}
      - {series: 'ha_cluster_pacemaker_nodes{job="systole",cluster="pvfs",instance="node1:9664",node="node2",status="online",type="member"}', values: '1x400'}
      - {series: 'ha_cluster_pacemaker_nodes{job="systole",cluster="pvfs",instance="node1:9664",node="node2",status="unclean",type="member"}', values: '0x400'}
      - {series: 'ha_cluster_pacemaker_nodes{job="systole",cluster="pvfs",instance="node1:9664",node="node2",status="standby",type="member"}', values: '0x400'}
      - {series: 'systole_maintenance_age_seconds{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x400'}
      - {series: 'systole_node_maintenance_age_seconds{job="systole",cluster="pvfs",instance="node1:9664",node="node2"}', values: '0x400'}
      - {series: 'systole_resource_running{job="systole",cluster="pvfs",instance="node1:9664",resource="web"}', values: '1x400'}
      - {series: 'systole_resource_wanted{job="systole",cluster="pvfs",instance="node1:9664",resource="web"}', values: '1x400'}
      - {series: 'ha_cluster_pacemaker_resources{job="systole",cluster="pvfs",instance="node1:9664",node="node2",resource="web",status="failed"}', values: '0x400'}
      - {series: 'ha_cluster_pacemaker_fail_count{job="systole",cluster="pvfs",instance="node1:9664",node="node2",resource="web"}', values: '0x400'}
      - {series: 'systole_operation_duration_seconds{job="systole",cluster="pvfs",instance="node1:9664",interval="10.0",operation="monitor",resource="web"}', values: '0x400'}
      - {series: 'systole_operation_timeout_seconds{job="systole",cluster="pvfs",instance="node1:9664",interval="10.0",operation="monitor",resource="web"}', values: '20x400'}
      - {series: 'systole_fencing_total{job="systole",cluster="pvfs",instance="node1:9664",node="node2",outcome="failed"}', values: '0x400'}
      - {series: 'ha_cluster_pacemaker_stonith_enabled{job="systole",cluster="pvfs",instance="node1:9664"}', values: '1x400'}
      - {series: 'systole_networks_lost{job="systole",cluster="pvfs",instance="node1:9664",node="node2"}', values: '0x400'}
      - {series: 'systole_clock_offset_seconds{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x400'}
      - {series: 'systole_pause_seconds_total{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x400'}
      - {series: 'systole_elections_total{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x400'}
      - {series: 'systole_leftover_constraints{job="systole",cluster="pvfs",instance="node1:9664"}', values: '0x400'}
      - {series: 'systole_failover_duration_seconds_count{job="systole",cluster="pvfs",instance="node1:9664",cause="node",phase="total"}', values: '0x400'}
    alert_rule_test:
      - {eval_time: 5h, alertname: SystoleNodeSilent, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleStateOld, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleNoQuorum, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleNoSpareNode, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleNodeOffline, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleNodeUnclean, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleNodeStandby, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleMaintenance, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleNodeMaintenance, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleServiceDown, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleServiceFailed, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleServiceUnmanaged, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleFailuresRise, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleOperationSlow, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleFencingFails, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleFencingDisabled, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleNetworkLost, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleClockWrong, exp_alerts: []}
      - {eval_time: 5h, alertname: SystolePauses, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleElections, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleLeftoverMove, exp_alerts: []}
      - {eval_time: 5h, alertname: SystoleFailover, exp_alerts: []}
