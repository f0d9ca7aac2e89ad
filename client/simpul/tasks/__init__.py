"""Tasks and their jobs: the form of a call, and the requests about a job. They send nothing themselves."""
