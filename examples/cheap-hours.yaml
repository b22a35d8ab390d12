# Books the four cheapest hours of the next day. Adjacent hours keep the same Machines. To run the pools only at these
# times, give them the schedule of scheduledpool-on-demand.yaml.
#
# The script expects your price service to return tomorrow's hours as [{"start": "2027-01-09T02:00:00Z", "price": 41.5}, ...].
# Create the ServiceAccount cheap-hours, and add it to the subjects in roles/booking.yaml.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: cheap-hours
spec:
  schedule: "0 15 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          serviceAccountName: cheap-hours
          restartPolicy: OnFailure
          containers:
          - name: book
            image: registry.example.com/tools      # needs bash, curl, jq and kubectl-5spot
            env: [{name: PRICES_URL, value: "https://prices.example.com/tomorrow"}]
            command: [bash, -euo, pipefail, -c]
            args:
            - |
              curl -fsS "$PRICES_URL" | jq -r 'sort_by(.price)[:4][].start' | while read -r start; do
                kubectl-5spot book workload-1 --from "$start" --for 1h --name "cheap-${start//[^0-9]/}"
              done
