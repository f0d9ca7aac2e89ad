"""The live output of jobs. A stream is a view: what cannot be stored shows as a gap, and never fails the job."""
