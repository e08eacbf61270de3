# Scrapes the nodes of one cluster and loads the alert rules. The "cluster" label distinguishes clusters.
# The nodes need metrics.guests=yes, or add a login as in docs/how-to/monitoring.md.
global:
  scrape_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: systole
    static_configs:
      - targets: ['node1:9664', 'node2:9664', 'node3:9664', 'node4:9664', 'node5:9664']
        labels: {cluster: pvfs}
